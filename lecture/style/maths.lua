-- Writes a formula as a line of text for the PowerPoint file, or returns nil if it cannot.
-- Unlike an equation object, text can be shown and edited in every slide program.

local Inlines = pandoc.Inlines
local SPACED = " = + − × ⋅ · ± < > ≤ ≥ ≈ ≠ ≡ ≪ ≫ → ← ⇒ ∈ "
local ENTITIES = { lt = "<", gt = ">", amp = "&", quot = '"' }
local ACCENTS = { ["→"] = "\u{20d7}", ["‾"] = "\u{304}", ["¯"] = "\u{305}" }

local function parse(mathml)
  local open = { {} }
  for closing, tag, attributes, text in mathml:gmatch("<(/?)(%w+)([^>]*)>([^<]*)") do
    if closing == "/" then table.remove(open) else
      local node = { tag = tag, attributes = attributes, text = text:gsub("&#(%d+);", utf8.char):gsub("&(%a+);", ENTITIES):gsub("\u{2061}", "\u{2009}") .. "" }
      table.insert(open[#open], node)
      if attributes:sub(-1) ~= "/" then table.insert(open, node) end
    end
  end
  return open[1][1]
end

local function bracketed(inlines)
  return Inlines("(") .. inlines .. Inlines(")")
end

local function write(node, script)
  local function operand(child)
    local compound = child.tag == "mfrac" or child.tag == "mrow" and #child > 1
    return compound and bracketed(write(child, script)) or write(child, script)
  end
  local function index(make, sign, child) -- text has only one level of indices
    return script and Inlines(sign) .. operand(child) or Inlines(make(write(child, true)))
  end
  local tag, text = node.tag, node.text
  if tag == "mi" and utf8.len(text) == 1 then return Inlines(pandoc.Emph(text))
  elseif tag == "mo" and not script and SPACED:find(" " .. text .. " ", 1, true) then return Inlines(" " .. text .. " ")
  elseif text == "," and not script then return Inlines(",\u{2009}")
  elseif tag == "msup" and node[2].text:find("′") then return write(node[1], script) .. Inlines("\u{2009}" .. node[2].text)
  elseif tag == "mi" or tag == "mo" or tag == "mn" or tag == "mtext" then return Inlines(text)
  elseif tag == "mspace" then return Inlines(" ")
  elseif tag == "mfrac" and not node.attributes:find("linethickness") then return operand(node[1]) .. Inlines("/") .. operand(node[2])
  elseif tag == "msqrt" then return Inlines("√") .. operand(node[1])
  elseif tag == "mover" and node[2].attributes:find('accent="true"') then
    assert(node[1].tag == "mi")
    return Inlines(pandoc.Emph(node[1].text .. (ACCENTS[node[2].text] or node[2].text)))
  elseif tag == "munder" and node[2].text == "⏟" then return operand(node[1])
  elseif tag == "munder" then return write(node[1], script) .. index(pandoc.Subscript, "_", node[2]) .. Inlines(" ")
  elseif tag == "msub" then return write(node[1], script) .. index(pandoc.Subscript, "_", node[2])
  elseif tag == "msup" or tag == "mover" then
    return (node[1].tag == "mfrac" and operand or write)(node[1], script) .. index(pandoc.Superscript, "^", node[2])
  elseif tag == "msubsup" or tag == "munderover" then
    return write(node[1], script) .. index(pandoc.Subscript, "_", node[2]) .. index(pandoc.Superscript, "^", node[3])
  end
  local between = assert(({ mrow = "", mstyle = "", mtd = "", mtr = "\u{2002}", mtable = ";\u{2003}" })[tag])
  local function apart(other) return not other or (" + − = < > ≤ ≥ ≈ , . "):find(" " .. other.text .. " ", 1, true) end
  local line, enclosed = Inlines({}), #node == 3 and node[1].text == "(" and node[3].text == ")"
  for number, child in ipairs(node) do
    local factor = child.tag == "mfrac" and not (apart(node[number - 1]) and apart(node[number + 1]))
      or child.tag == "msqrt" and not apart(node[number + 1])
    line = line .. Inlines(number > 1 and between or "") .. (factor and not enclosed and bracketed(write(child, script)) or write(child, script))
  end
  return line
end

return function(formula)
  local html = pandoc.write(pandoc.Pandoc(pandoc.Plain(formula)), "html", { html_math_method = "mathml", wrap_text = "none" })
  local written, line = pcall(function() return write(parse(html:match("<semantics>(.*)<annotation"))) end)
  return written and line or nil
end
