// The page layout of the exam and its solutions: a pandoc template for Typst.
#set document(title: [$title$: $edition$], keywords: "$fingerprint$", date: none)
#set page(
  paper: "$papersize$",
  margin: (x: 2cm, top: 2.1cm, bottom: 1.8cm),
  header: text(9pt)[$title$ #h(1fr) *$edition$*],
  footer: context align(center, text(9pt, counter(page).display("1 of 1", both: true))),
)
#set text(size: 11pt, lang: "$lang$")
#set table(stroke: 0.5pt, inset: (x: 14pt, y: 7pt))
#show table: it => align(center, it)
#show heading: set text(12.5pt)
#show heading: set block(above: 1.3em, below: 0.8em)
#show raw: set text(9pt)
#show raw.where(block: true): it => pad(left: 1em, it)
#show regex("\d+ (MB|µs|GB/s)"): box

#let blank(width) = box(width: width, height: 1.5em, stroke: (bottom: 0.5pt))
#let trace-grids(..titles) = grid(
  columns: (1fr,) * 4,
  gutter: 8pt,
  ..titles.pos().map(title => text(9pt, table(
    columns: (auto,) + (1fr,) * 4,
    inset: (x: 2pt, y: 6.5pt),
    table.cell(colspan: 5, stroke: none, title),
    [rank], ..range(4).map(str),
    ..range(4).map(c => ([c#c], [], [], [], [])).flatten(),
  ))),
)
#let part(letter, marks, body) = grid(columns: (1.8em, 1fr, 2.5em), [(#letter)], body, align(right)[\[#marks\]])
#let step(body) = pad(left: 1.8em, block(
  stroke: (left: 1.5pt + gray),
  inset: (left: 8pt, y: 2pt),
  grid(columns: (1fr, 4em), body, align(right, text(9pt)[1 mark])),
))

#text(18pt)[*$title$$if(solutions)$: solutions$endif$*]

#($if(subtitle)$[$subtitle$],$endif$$for(by-author)$[$it.name.literal$],$endfor$$for(institute)$[$institute$],$endfor$$if(date)$[$date$],$endif$$if(written-date)$[$written-date$],$endif$).join[ · ]

$body$
