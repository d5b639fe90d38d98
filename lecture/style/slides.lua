-- Writes the boxes of each slide (content.lua) in the output format, and lists them in slides-FORM.json for build.py.
-- In the PDF and in PowerPoint, each frame of an animation and each click is a page.

local read_slide, formula_as_text = require("./content"), require("./maths")
local List, stringify = pandoc.List, pandoc.utils.stringify
local html, pptx = quarto.doc.is_format("revealjs"), quarto.doc.is_format("pptx")

local function read(path)
  local file <close> = io.open(path, "rb")
  return file and file:read("a")
end

local pictures = quarto.json.decode(read("pictures.json")) -- see Picture in figures.py
local report = { problems = List(), pages = List(), boxes = List(), titles = List() }

local function words_of(blocks)
  local words = List()
  local function add(element) for word in element.text:gmatch("[^ \t\n]+") do words:insert(word) end end
  blocks:walk({ Str = add, Code = add, CodeBlock = add })
  return words
end

local function alt_of(box, frame)
  return box.image.attributes["fig-alt"] or frame.alt ~= "" and frame.alt or stringify(box.image.caption)
end

-- PDF ----------------------------------------------------------------------------------------------------------------

local function quoted(text) return '"' .. text:gsub('[\\"]', "\\%0") .. '"' end
local function array(items, write) return "(" .. table.concat(List(items):map(function(item) return write(item) .. "," end)) .. ")" end

local function typst(blocks)
  blocks = pandoc.Blocks(blocks):walk({ Str = function(word) -- Typst would read **torch**.nn as a field of the bold text
    if word.text:match("^%.%a") then return { pandoc.RawInline("typst", "\\."), pandoc.Str(word.text:sub(2)) } end
  end })
  local markup = pandoc.write(pandoc.Pandoc(blocks), "typst", { wrap_text = "none", highlight_method = "idiomatic" }):gsub("%s+$", "")
  if markup:find("\n") then markup = "\n" .. markup end -- Typst nests lists by column, so the first item must start a line
  return "[" .. markup .. "]"
end

-- Text, with the parts of it that cannot be broken over lines.
local function typst_text(blocks)
  local rigid = List()
  for word in table.concat(words_of(blocks), " "):gmatch("[^ /\227-\233-]+") do -- lines also break between CJK characters
    if utf8.len(word) then rigid:insert(quoted(word)) end
  end
  blocks:walk({
    Math = function(formula) rigid:insert(typst({ pandoc.Plain(formula) })) end,
    CodeBlock = function(code) rigid:insert(typst({ code })) end,
  })
  return ("(body: %s, rigid: %s)"):format(typst(blocks), array(rigid, tostring))
end

local function typst_box(box)
  if box.columns then
    local columns = array(box.columns, function(column) return array(column, typst_box) end)
    return ('(kind: "columns", widths: %s, columns: %s)'):format(array(box.widths, tostring), columns)
  end
  local fields
  if box.image then
    local frames = array(box.picture.frames, function(frame) return array({ frame.sharp, alt_of(box, frame) }, quoted) end)
    fields = ("frames: %s, ratio: %f, width: %s, height: %s, side: %s"):format(frames, box.picture.ratio, box.width, box.height,
      ({ left = 0, right = 1 })[box.image.attributes["fig-align"]] or 0.5)
  elseif box.kind == "table" then
    local cells = pandoc.utils.to_simple_table(box.blocks[1])
    local rows = List({ cells.headers, table.unpack(cells.rows) }):filter(function(row) return #row > 0 end)
    fields = ("headed: %s, rows: %s, aligns: %s"):format(#cells.headers > 0, array(rows, function(row) return array(row, typst_text) end),
      array(cells.aligns, function(align) return ({ AlignRight = "right", AlignCenter = "center" })[align] or "left" end))
  else fields = ".." .. typst_text(box.blocks) end
  return ('(kind: "%s", id: %d, step: %d, %s)'):format(box.kind, box.id, box.step, fields)
end

local function for_pdf(slide)
  local pages = array(slide.pages, function(page) return array({ page.step, page.animated, page.frame - 1 }, tostring) end)
  return { pandoc.RawBlock("typst", ("#slide(%d, %s, %s, %s, %s, smaller: %s)"):format(slide.number, quoted(slide.id),
    typst({ pandoc.Plain(slide.title) }), array(slide.boxes, typst_box), pages, slide.smaller)) }
end

-- reveal.js ----------------------------------------------------------------------------------------------------------

local function for_reveal(slide)
  local blocks, steps = List({ pandoc.Header(2, slide.title, { id = slide.id, class = "slide-" .. slide.number }) }), {}
  for _, box in ipairs(slide.leaves) do
    local inside = box.blocks
    if box.image then
      local frame = box.picture.frames[1]
      local still = pandoc.Image({}, frame.sharp, "", { ["fig-alt"] = alt_of(box, frame) })
      inside = box.picture.live ~= "" and pandoc.RawBlock("html", read(box.picture.live)) or pandoc.Plain(still)
    end
    steps[box.step] = steps[box.step] or List()
    steps[box.step]:insert(pandoc.Div(inside, { id = "box-" .. box.id, class = "box is-" .. box.kind }))
  end
  for step = 0, slide.steps do blocks:insert(pandoc.Div(steps[step] or {}, { class = step > 0 and "fragment" or "opening" })) end
  return blocks .. { pandoc.Div(slide.notes, { class = "notes" }) }
end

-- PowerPoint: pandoc puts only one thing on a slide, so each box gets a spare slide, from which powerpoint.py takes it. --

local spares = List()

local function for_powerpoint(slide)
  local blocks = List()
  for _, box in ipairs(slide.leaves) do
    for number, frame in ipairs(box.image and box.picture.frames or { {} }) do
      spares:insert(pandoc.Header(2, ("box-%d-%d"):format(box.id, number)))
      spares:extend(box.blocks or { pandoc.Para(pandoc.Image({}, frame.raster, alt_of(box, frame))) })
    end
  end
  for number, page in ipairs(slide.pages) do
    local notes, shown = slide.notes:clone(), List()
    if #slide.pages > 1 then notes:insert(2, pandoc.Para(("Step %d of %d. %s"):format(number, #slide.pages, page.caption or ""))) end
    blocks:extend({ pandoc.Header(2, slide.title, { id = number == 1 and slide.id or "" }), pandoc.Div(notes, { class = "notes" }) })
    for _, box in ipairs(slide.leaves) do
      local frame = box.id == page.animated and page.frame or box.image and box.id < page.animated and #box.picture.frames or 1
      if box.step <= page.step then shown:insert({ box.id, frame }) end
    end
    report.pages:insert({ slide = slide.number, boxes = shown })
  end
  return blocks
end

-- All forms ----------------------------------------------------------------------------------------------------------

local function length(text, refuse)
  local number, unit = (text or "100%"):match("^([%d.]+)(.*)$")
  local points = ({ [""] = 0.75, px = 0.75, pt = 1, ["in"] = 72, cm = 28.35, mm = 2.835 })[unit]
  if unit == "%" then return number .. "% + 0pt" elseif points then return "0% + " .. number * points .. "pt" end
  refuse(("Give the picture's size %s in %%, px, cm or in."):format(text))
  return "100% + 0pt"
end

-- Numbers the boxes, and lists them without their columns.
local function leaves_of(boxes, slide, refuse)
  local leaves = List()
  for _, box in ipairs(boxes) do
    for _, column in ipairs(box.columns or {}) do leaves:extend(leaves_of(column, slide, refuse)) end
    if box.image then
      box.picture = pictures[box.image.src] or pictures[box.image.src:gsub("%.%a+$", "")] -- pandoc adds an extension
      box.width, box.height = length(box.image.attributes.width, refuse), length(box.image.attributes.height, refuse)
      if not box.picture then
        refuse(("Write the picture as ![](%s)."):format(box.image.src))
        box.kind, box.blocks, box.image = "text", pandoc.Blocks({}), nil
      end
    end
    if not box.columns then
      box.id = #report.boxes
      report.boxes:insert({ slide = slide, kind = box.kind, words = words_of(box.blocks or pandoc.Blocks({})) })
      leaves:insert(box)
    end
  end
  return leaves
end

-- On a page, the box `animated` shows `frame`, earlier boxes show their last frame, and later ones their first.
local function pages_of(slide)
  local pages, last = List(), { animated = -1, frame = 1 }
  for step = 0, slide.steps do
    pages:insert({ step = step, animated = last.animated, frame = last.frame })
    for _, box in ipairs(slide.leaves) do
      for frame = 2, box.image and box.step == step and #box.picture.frames or 0 do
        last = { step = step, animated = box.id, frame = frame, caption = box.picture.frames[frame].alt }
        pages:insert(last)
      end
    end
  end
  return pages
end

local function is_quartos(block)
  return block.t == "Div" and (block.classes:includes("hidden") or block.classes:includes("quarto-auto-generated-content"))
end

local function split(blocks)
  local sections = List()
  for _, block in ipairs(blocks) do
    if block.t == "Header" and block.level <= 2 then sections:insert({ heading = block, blocks = pandoc.Blocks({}) })
    elseif not is_quartos(block) then
      if #sections == 0 or block.t == "HorizontalRule" then sections:insert({ heading = pandoc.Header(2, {}), blocks = pandoc.Blocks({}) }) end
      if block.t ~= "HorizontalRule" then sections[#sections].blocks:insert(block) end
    end
  end
  return sections:filter(function(one) return #one.heading.content + #one.blocks > 0 and one.heading.attributes.visibility ~= "hidden" end)
end

-- The first line of each slide's notes. A short class skips the "Optional" slides, a long one skips the first showing of
-- a repeated slide, and neither plans for the "Backup" slides.
local function timing(section, clock, refuse)
  local attributes, part = section.heading.attributes, stringify(section.heading):match("^(%a+):")
  local minutes = tonumber(attributes.minutes or 0)
  if not minutes or minutes < 0 then refuse("Give minutes= a number, as in {minutes=2}.") minutes = 0 end
  local long = part == "Optional" or attributes["repeat"]
  local said = ""
  if part ~= "Backup" then
    clock.short, clock.long = clock.short + (long and 0 or minutes), clock.long + (section.repeated and 0 or minutes)
    said = (" Move on at minute %g."):format(long and clock.long or clock.short)
  end
  return pandoc.Para({ pandoc.Strong(minutes .. " min."), said })
end

local function checks(named, refuse)
  return {
    Math = function(formula)
      local line = formula_as_text(formula)
      if not line then
        refuse(("The formula $%s$ has an error, or cannot be written on one line for PowerPoint. Simplify it, or use a picture."):format(formula.text))
        return {}
      end
      return pptx and line or nil
    end,
    Link = function(link)
      local target = link.target:match("^#/?(.*)")
      if link.target == "" or target and not named[target] then
        refuse(("The link [%s](%s) leads nowhere."):format(stringify(link), link.target))
        return link.content
      end
      return pandoc.Link(link.content, target and ((html or pptx) and "#" or "#slide:") .. target or link.target)
    end,
  }
end

function Pandoc(doc)
  local sections, named, blocks = split(doc.blocks), {}, pandoc.Blocks({})
  report.clock = { short = 0, long = 0 }
  report.titles:insert(stringify(doc.meta.title))
  for _, section in ipairs(sections) do
    local original = named[section.heading.attributes["repeat"]]
    if original then section.blocks, original.repeated = original.blocks:clone() .. section.blocks, true end
    named[section.heading.identifier] = section
  end
  local function refuser(number) return function(text) report.problems:insert({ number, text }) end end
  for _, key in ipairs({ "title", "subtitle" }) do
    local line = pandoc.Header(2, doc.meta[key] or {}):walk(checks(named, refuser(1)))
    local cover = read_slide(line, {}, refuser(1))
    if #cover.boxes > 0 then refuser(1)("The title slide has no place for a footnote.") end
    doc.meta[key] = cover.title
  end
  report.subtitle = stringify(doc.meta.subtitle)
  for index, section in ipairs(sections) do
    local number, heading = index + 1, section.heading
    local refuse, repeated = refuser(number), heading.attributes["repeat"]
    report.titles:insert(stringify(heading))
    if repeated and not (named[repeated] or {}).repeated then refuse(("No earlier slide has the id #%s."):format(repeated)) end
    local slide = read_slide(heading:walk(checks(named, refuse)), section.blocks:walk(checks(named, refuse)), refuse)
    if doc.meta["slide-footer"] then
      local footer = read_slide(pandoc.Header(2, doc.meta["slide-footer"]):walk(checks(named, refuse)), {}, refuse).title
      slide.boxes:insert({ kind = "footer", step = 0, blocks = pandoc.Blocks(pandoc.Para(footer)) })
    end
    if #slide.title == 0 then slide.title = pandoc.Inlines("\u{200b}") end
    slide.number, slide.smaller = number, heading.classes:includes("smaller")
    slide.id = heading.identifier ~= "" and heading.identifier or "slide-" .. number
    slide.leaves = leaves_of(slide.boxes, number, refuse)
    slide.pages = pages_of(slide)
    slide.notes:insert(1, timing(section, report.clock, refuse))
    blocks:extend((html and for_reveal or pptx and for_powerpoint or for_pdf)(slide))
  end
  local file <close> = io.open(("slides-%s.json"):format(html and "html" or pptx and "pptx" or "pdf"), "wb")
  file:write(pandoc.json.encode(report))
  doc.blocks = blocks .. spares .. (html and doc.blocks:filter(is_quartos) or {})
  return doc
end
