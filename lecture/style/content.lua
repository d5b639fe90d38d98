-- Reads the Markdown of one slide into boxes that all three forms can show, and refuses everything else.
-- A box is { kind, step, blocks }, or { kind = "picture", step, image }, or { kind = "columns", columns, widths }.
-- `step` is the number of clicks before it appears.

local List, stringify = pandoc.List, pandoc.utils.stringify

local function is(element, class)
  return element.classes and element.classes:includes(class)
end

local function bold(inlines)
  return pandoc.Para(pandoc.Strong(inlines))
end

local function read(heading, content, refuse)
  local step, notes, footnotes = 0, pandoc.Blocks({}), pandoc.Blocks({})

  local function unsupported(what, advice)
    refuse(("%s cannot be shown in all three forms. %s."):format(what, advice or "Remove it"))
    return {}
  end

  local function allow(element, names)
    names = " " .. names .. " "
    for _, class in ipairs(element.t == "CodeBlock" and {} or element.classes) do
      if not names:find(" ." .. class .. " ", 1, true) then unsupported("The class ." .. class) end
    end
    for key in pairs(element.attributes) do
      if not names:find(" " .. key .. " ", 1, true) then unsupported("The attribute " .. key) end
    end
  end

  local function raw(element)
    if element.t == "RawInline" and element.text:match("^<br ?/?>$") then return pandoc.LineBreak() end
    if element.text:match("^</") then return {} end
    return unsupported(("Raw %s (%s)"):format(element.format, element.text:match("[^\n]*")), "Write it in Markdown, with formulas between dollar signs")
  end

  local function nested(what)
    return function() return unsupported(what .. " inside other content", "Put it in a paragraph of its own") end
  end

  local function text(blocks)
    return pandoc.Blocks(blocks):walk({
      RawInline = raw, RawBlock = raw,
      Image = nested("A picture"), Table = nested("A table"), Div = nested("A ::: block"), HorizontalRule = nested("A rule"),
      Cite = function(cite) return unsupported("The citation " .. stringify(cite), "Write it out, or write \\@ for @") end,
      Str = function(word)
        if word.text == "☐" or word.text == "☒" then return pandoc.Span(word) end -- or HTML gets a form field
        if word.text:match("^:::") then refuse("A ::: block is not closed, or has no empty line before it.") end
        if word.text:match("%[%^.+%]") then refuse(("The footnote in %s is not defined."):format(word.text)) end
      end,
      Span = function(span) allow(span, "") return span.content end,
      CodeBlock = function(code) allow(code, "") end,
      BlockQuote = function(quote) return quote.content end,
      Header = function(header) return bold(header.content) end,
      DefinitionList = function(list)
        return list.content:map(function(item) return pandoc.Div({ bold(item[1]), pandoc.BulletList(item[2]) }) end)
      end,
      Note = function(note)
        local mark = pandoc.Superscript(tostring(#footnotes + 1))
        footnotes:insert(pandoc.Para(pandoc.Inlines({ mark, pandoc.Space() }) .. pandoc.utils.blocks_to_inlines(note.content)))
        return mark
      end,
    })
  end

  local function gather(blocks, boxes, incremental)
    local function add(kind, inside)
      local last = boxes[#boxes]
      if #inside == 0 then return end
      if kind == "text" and last and last.kind == kind and last.step == step then last.blocks:extend(text(inside))
      else boxes:insert({ kind = kind, step = step, blocks = text(inside) }) end
    end

    local function columns(parts, widths)
      boxes:insert({ kind = "columns", widths = widths, columns = parts:map(function(part) return gather(part, List(), incremental) end) })
    end

    local function div(block)
      if is(block, "notes") and block.content:find_if(function(one) return one.t == "Header" and one.level <= 2 end) then
        refuse("Its notes run into the next slide. Close them with a line of :::.")
      end
      local callout = block.classes:find_if(function(class) return class:match("^callout") end)
      if is(block, "notes") then
        notes:extend(text(block.content:walk({ Note = nested("A footnote") })))
      elseif callout then
        allow(block, "title icon appearance ." .. callout)
        local title = block.attributes.title or callout:sub(9):gsub("^.", string.upper)
        local titled = not block.attributes.title and block.content[1] and block.content[1].t == "Header"
        add("callout", pandoc.Blocks(titled and {} or bold(pandoc.utils.blocks_to_inlines(pandoc.read(title).blocks))) .. block.content)
      elseif is(block, "columns") then
        allow(block, ".columns")
        local widths = List()
        columns(block.content:map(function(column)
          local width = is(column, "column") and column.attributes.width
          local percent = width and tonumber(width:match("^([%d.]+)%%$"))
          if width and not percent then unsupported("The column width " .. width, "Give a percentage") end
          widths:insert(percent or 100 / #block.content)
          if not is(column, "column") then return { column } end
          allow(column, ".column width")
          return column.content
        end), widths)
      else
        allow(block, ".formula .aside .footer .fragment .incremental .nonincremental")
        if is(block, "fragment") then step = step + 1 end
        if is(block, "formula") then add("formula", block.content)
        elseif is(block, "aside") or is(block, "footer") then add("footnote", block.content)
        else gather(block.content, boxes, is(block, "incremental") or incremental and not is(block, "nonincremental")) end
      end
    end

    for _, block in ipairs(blocks) do
      local paragraph = block.t == "Para" or block.t == "Plain"
      local parts = paragraph and block.content:filter(function(part) return part.t ~= "Space" and part.t ~= "SoftBreak" end)
      if paragraph and stringify(block) == ". . ." then step = step + 1
      elseif paragraph and #parts == 1 and parts[1].t == "Image" then
        allow(parts[1], "fig-alt fig-align width height .r-stretch .nostretch")
        boxes:insert({ kind = "picture", step = step, image = parts[1] })
        if #parts[1].caption > 0 then add("line", { pandoc.Para(parts[1].caption) }) end
      elseif paragraph and #parts > 1 and not parts:find_if(function(part) return part.t ~= "Image" end) then
        parts = List({ table.unpack(parts) })
        columns(parts:map(function(image) return { pandoc.Para(image) } end), parts:map(function() return 1 end))
      elseif block.t == "Figure" then gather(block.content, boxes)
      elseif block.t == "Div" then div(block)
      elseif block.t == "BlockQuote" then add("callout", block.content)
      elseif block.t == "CodeBlock" then
        if block.attributes.filename then add("text", { bold(block.attributes.filename) }) end
        block.attributes.filename = nil
        add("code", { block })
      elseif block.t == "Table" then
        local cells = pandoc.utils.to_simple_table(block)
        local caption = cells.caption
        for _, row in ipairs({ cells.headers, table.unpack(cells.rows) }) do
          if #row > 0 and #row ~= #cells.aligns then unsupported("A merged table cell", "Split it") end
          for column, cell in ipairs(row) do row[column] = text(cell) end
        end
        cells.caption = {}
        boxes:insert({ kind = "table", step = step, blocks = pandoc.Blocks(pandoc.utils.from_simple_table(cells)) })
        if #caption > 0 then add("line", { pandoc.Para(caption) }) end
      elseif incremental and (block.t == "BulletList" or block.t == "OrderedList") then
        for number, item in ipairs(block.content) do
          local one = block:clone()
          one.content, step = { item }, step + 1
          if one.t == "OrderedList" then one.start = block.start + number - 1 end
          add("text", { one })
        end
      else add("text", { block }) end
    end
    return boxes
  end

  allow(heading, "minutes repeat .smaller .incremental")
  local title = text({ pandoc.Plain(heading.content) })[1].content
  local boxes = gather(content, List(), is(heading, "incremental"))
  local above, last = boxes[#boxes - 1], boxes[#boxes]
  if above and (above.kind == "picture" or above.kind == "table") and last.kind == "text" then
    if #last.blocks == 1 and last.blocks[1].t == "Para" then last.kind = "line" end
  end
  if #footnotes > 0 then boxes:insert({ kind = "footnote", step = step, blocks = footnotes }) end
  return { title = title, boxes = boxes, notes = notes, steps = step }
end

return read
