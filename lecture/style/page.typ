// The PDF, and the layout of all three forms: build.py reads the metadata of each slide, and gives its boxes the same
// places and font sizes in the other two. Their fonts are no wider than DejaVu Sans, so what fits here fits there.
#let accent = rgb("#12614f")
#let sizes = (text: 26, table: 26, code: 24, callout: 24, formula: 40, line: 22, footnote: 17, footer: 11, picture: 26)
#let scales = (1, 0.9, 0.8, 0.7) // a full slide gets smaller text, down to 18 pt
#let least-picture = 200pt

#set document(title: [$title$], keywords: ($for(keywords)$"$keywords$",$endfor$))
#set text(font: "DejaVu Sans", size: 26pt, fill: rgb("#1b1b1f"), lang: "$lang$".split("-").first())
#set text(top-edge: 0.95em, bottom-edge: -0.25em)
#set par(leading: 0pt, spacing: 0.8em)
#set list(spacing: 0.8em, marker: box(width: 27pt)[•], body-indent: 0pt)
#set enum(spacing: 0.8em)
#show list: set block(above: 0.8em)
#show enum: set block(above: 0.8em)
#set page(width: 960pt, height: 540pt, margin: 0pt)
#show raw: set text(font: "DejaVu Sans Mono", size: 1.25em)
#show math.equation: set text(size: 1.1em)
#show math.equation.where(block: true): set par(leading: 0.8em)
#show math.equation.where(block: true): pad.with(y: 0.3em) // a browser's formulas are taller
#show link: it => underline(text(accent, it))

#let widest(parts, size) = calc.max(0pt, ..parts.map(part => measure(text(size, part)).width))

// A box of text or a table, typeset `width` wide.
#let typeset(item, width, scale) = {
  let size = sizes.at(item.kind) * scale * 1pt
  let padding = if item.kind in ("code", "callout") { 0.6 * size } else { 0pt }
  let (body, fits, columns) = (none, true, ())
  if item.kind == "table" {
    let widths(parts) = range(item.aligns.len()).map(column => 1.2 * size + widest(item.rows.map(row =>
      row.at(column, default: row.last())).map(parts).flatten().map(strong), size))
    let (least, most) = (widths(cell => cell.rigid), widths(cell => cell.body))
    let share = (width - least.sum()) / calc.max(1pt, most.sum() - least.sum())
    fits = share >= 0
    columns = if most.sum() <= width or not fits { most.map(one => one * (width / most.sum())) } else {
      least.zip(most).map(((low, high)) => low + share * (high - low))
    }
    body = table(
      columns: columns, align: item.aligns.map(side => side + horizon), inset: 0.5em,
      stroke: (x, y) => (bottom: if y == 0 and item.headed { 2pt + accent } else { 0.5pt + gray }),
      ..item.rows.enumerate().map(((y, row)) => row.map(cell => if y == 0 and item.headed { strong(cell.body) } else { cell.body })).flatten(),
    )
  } else {
    fits = widest(item.rigid, size) <= width - 2 * padding
    body = align(if item.kind in ("line", "footer") { center } else { left }, item.body)
  }
  body = block(width: width, inset: padding, fill: if padding > 0pt { rgb("#f4f4f6") }, text(size, body))
  item + (body: body, w: width, h: measure(body).height, size: size, padding: padding, widths: columns, fits: fits)
}

// Stacks boxes from (x, y) down, with pictures at most `tallest` high.
#let arrange(items, x, y, width, scale, tallest) = {
  let air(item) = if item.kind == "formula" { 30pt * scale } else { 0pt }
  let placed = ()
  for item in items {
    if item.kind == "columns" {
      let (edge, gap) = (x, 30pt)
      for (column, share) in item.columns.zip(item.widths) {
        let w = (width - gap * (item.widths.len() - 1)) * share / item.widths.sum()
        placed += arrange(column, edge, y, w, scale, tallest)
        edge += w + gap
      }
    } else if item.kind == "picture" {
      let h = calc.min(tallest, item.height.ratio * 448pt + item.height.length)
      let w = calc.min(width, item.width.ratio * width + item.width.length, h * item.ratio)
      let look = (size: sizes.picture * 1pt, padding: 0pt, widths: (), fits: true)
      placed.push(item + look + (x: x + item.side * (width - w), y: y, w: w, h: w / item.ratio))
    } else {
      placed.push(typeset(item, width, scale) + (x: x, y: y + air(item)))
    }
    y = calc.max(y, ..placed.map(one => one.y + one.h + 20pt * scale + air(one)))
  }
  placed
}

#let fit(items, scales) = {
  let start = if items.any(item => item.kind == "picture") { 76pt } else { 100pt }
  let placed = ()
  for scale in scales {
    for tallest in range(440, int(least-picture.pt()) - 1, step: -20) {
      placed = arrange(items, 41pt, start, 878pt, scale, tallest * 1pt)
      let free = 523pt - calc.max(0pt, ..placed.map(one => one.y + one.h))
      if free >= 0pt and placed.all(one => one.fits) {
        return (placed.map(one => one + (y: one.y + calc.min(30pt, free / 4))), none)
      }
      if placed.all(one => one.kind != "picture") { break }
    }
  }
  (placed, if placed.all(one => one.fits) { "tall" } else { "wide" })
}

#let largest(body, choices, width, height) = choices.find(size => measure(block(width: width, text(size * 1pt, body))).height <= height)

#let slide(number, id, title, items, pages, smaller: false) = context {
  let (placed, problem) = fit(items.filter(item => item.kind != "footer"), scales.slice(if smaller { 2 } else { 0 }))
  let footer = arrange(items.filter(item => item.kind == "footer"), 41pt, 524pt, 878pt, 1, 0pt)
  let size = largest(title, (28, 26, 24), 885pt, 58pt)
  if size == none { (size, problem) = (24, "title") }
  if footer.any(one => one.h > 16pt) { problem = "footer" }
  let boxes = (placed + footer).map(one => (id: one.id, widths: one.widths.map(width => width.pt()))
    + ("x", "y", "w", "h", "size", "padding").map(key => (key, one.at(key).pt())).to-dict())
  for (index, (step, animated, frame)) in pages.enumerate() {
    page({
      if index == 0 [#metadata((slide: number, title: size, problem: problem, boxes: boxes)) #label("slide:" + id)]
      show heading: it => text(size * 1pt, accent, weight: "regular", it.body)
      place(dx: 41pt, dy: 14pt, block(width: 885pt, height: 58pt, align(horizon, heading(outlined: index == 0, title))))
      for one in (placed + footer).filter(one => one.step <= step) {
        place(dx: one.x, dy: one.y, if one.kind != "picture" { one.body } else {
          let (path, alt) = one.frames.at(if one.id == animated { frame } else if one.id < animated { -1 } else { 0 })
          image(path, alt: alt, width: one.w)
        })
      }
      place(bottom + right, dx: -12pt, dy: -8pt, context text(12pt, luma(40%), counter(page).display()))
    })
  }
}

#context {
  let (title, subtitle) = ([$title$], [$subtitle$])
  let size = largest(title, (60, 48, 38), 878pt, 92pt)
  let fits = size != none and largest(subtitle, (26,), 878pt, 255pt) != none
  [#metadata((slide: 1, title: size, problem: if not fits { "title" }, boxes: ()))]
  if fits { place(dx: 41pt, dy: 164pt, block(width: 878pt, height: 92pt, align(horizon, text(size * 1pt, accent, title)))) }
  place(dx: 41pt, dy: 274pt, block(width: 878pt, subtitle))
}

$body$
