"""Lay out the PowerPoint file: move each box from its spare slide (see style/slides.lua) to its place."""

import html
import re
import zipfile
from pathlib import Path

from layout import Box, Layout

SHAPE = re.compile(r"<p:(sp|pic|graphicFrame)>.*?</p:\1>", re.DOTALL)
SLIDE, LINKS = "ppt/slides/slide{}.xml", "ppt/slides/_rels/slide{}.xml.rels"


def emu(points: float) -> int:
    return round(points * 12700)


def text_of(xml: str) -> str:
    return html.unescape(re.sub(r"<[^>]*>", "", xml))


def sized(xml: str, points: float) -> str:
    size = f'sz="{round(100 * points)}"'
    xml = re.sub(r"<a:br ?/>", "<a:br><a:rPr /></a:br>", xml)
    xml = re.sub(r"<a:p ?/>", "<a:p><a:endParaRPr /></a:p>", xml)
    return re.sub(
        r"<a:(rPr|endParaRPr)\b([^>]*)", lambda tag: f"<a:{tag[1]} {size}" + re.sub(r' sz="\d+"', "", tag[2]), xml
    )


def spaced(xml: str, box: Box) -> str:
    """Give a text box's paragraphs the spacing and alignment of style/page.typ."""
    gaps = iter([0])  # above the first paragraph
    centred = ' algn="ctr"' if box.kind in ("line", "footer") else ""

    def paragraph(old: re.Match[str]) -> str:
        gap = f'<a:spcBef><a:spcPts val="{next(gaps, round(80 * box.size))}"/></a:spcBef>'
        attributes = ' marL="0" indent="0"' if box.kind == "code" else old[1]
        if old.string.startswith("<a:buAutoNum", old.end()):  # a number needs more room than a bullet
            [level], room = re.findall(r'lvl="(\d)"', old[1]), 1.4 * box.size
            attributes = f' lvl="{level}" marL="{emu(27 * int(level) + room)}" indent="{-emu(room)}"'
        return f"<a:pPr{centred}{attributes}>{gap}{'</a:pPr>' if old[2] else ''}"

    return re.sub(r"<a:pPr\b([^>/]*)(/?)>", paragraph, re.sub(r"<a:spcBef>.*?</a:spcBef>", "", xml))


def placed(shape: str, box: Box) -> str:
    frame = f'<a:off x="{emu(box.x)}" y="{emu(box.y)}"/><a:ext cx="{emu(box.w)}" cy="{emu(box.h)}"/>'
    shape = re.sub(r"(<[ap]:xfrm>).*?(</[ap]:xfrm>)", rf"\1{frame}\2", sized(shape, box.size))
    shape = re.sub(r'(<p:cNvPr\b[^>]*?\bid=)"\d+"', rf'\1"{100 + box.id}"', shape)
    if box.kind not in ("text", "callout"):  # these remain placeholders, and so take their bullets from the master
        shape = re.sub(r"<p:ph\b[^>]*>", "", shape).replace("<p:cNvSpPr>", '<p:cNvSpPr txBox="1">')
    if box.kind == "picture":
        return re.sub(r'\s*figures/[^"\s]*"', '"', shape)  # pandoc adds the file's name to the text alternative
    if box.kind == "table":
        columns = "".join(f'<a:gridCol w="{emu(width)}"/>' for width in box.widths)
        margins = " ".join(f'mar{side}="{emu(box.size / 2)}"' for side in "LRTB")
        shape = re.sub(r"(?<=<a:tblGrid>).*?(?=</a:tblGrid>)", columns, shape)
        shape = shape.replace('<a:tr h="0">', f'<a:tr h="{emu(2.2 * box.size)}">')
        return re.sub(r"(<a:tcPr ?/>)?</a:tc>", f'<a:tcPr {margins} anchor="ctr"/></a:tc>', shape)
    fill = '<a:solidFill><a:srgbClr val="F4F4F6"/></a:solidFill>' if box.padding else ""
    look = f'<p:spPr><a:xfrm>{frame}</a:xfrm><a:prstGeom prst="rect"><a:avLst/></a:prstGeom>{fill}</p:spPr>'
    insets = " ".join(f'{side}Ins="{emu(box.padding)}"' for side in "lrtb")
    shape = re.sub(r"<p:spPr ?/>|<p:spPr>.*?</p:spPr>", look, spaced(shape, box))
    return re.sub(r"<a:bodyPr ?/>", f'<a:bodyPr wrap="square" {insets}><a:noAutofit/></a:bodyPr>', shape)


def take_spares(parts: dict[str, str], first: int) -> dict[str, tuple[list[str], str]]:
    """Remove the slides from number `first` on, and return the shapes and relationships of each by its title."""
    spares, number = {}, first
    while SLIDE.format(number) in parts:
        title, *shapes = (shape[0] for shape in SHAPE.finditer(parts.pop(SLIDE.format(number))))
        shapes = [shape for shape in shapes if not re.search(r'<p:ph [^>]*type="(sldNum|dt|ftr)"', shape)]
        spares[text_of(title)] = shapes, parts.pop(LINKS.format(number))
        entry = rf'<[^<>]*slides/slide{number}\.xml"[^<>]*>'
        [link] = re.findall(entry, parts["ppt/_rels/presentation.xml.rels"])
        [name] = re.findall(r'Id=("\w+")', link)
        for part in ("[Content_Types].xml", "ppt/_rels/presentation.xml.rels", "ppt/presentation.xml"):
            parts[part] = re.sub(rf"{entry}|<p:sldId [^>]*r:id={name}[^>]*>", "", parts[part])
        number += 1
    parts["docProps/app.xml"] = re.sub(r"<Slides>\d+", f"<Slides>{first - 1}", parts["docProps/app.xml"])
    return spares


def arrange_pptx(path: Path, layout: Layout) -> None:
    with zipfile.ZipFile(path) as package:
        files = {name: package.read(name) for name in package.namelist()}
    parts = {name: files.pop(name).decode() for name in list(files) if name.endswith((".xml", ".rels"))}
    pages = [{"slide": 1, "boxes": []}, *layout.pages]
    spares = take_spares(parts, len(pages) + 1)
    for number, page in enumerate(pages, 1):
        slide, links = SLIDE.format(number), LINKS.format(number)
        title = next(SHAPE.finditer(parts[slide]))[0]
        content = sized(title, layout.title_sizes[page["slide"]])
        for index, frame in page["boxes"]:
            box = layout.boxes[index]
            shapes, related = spares.get(f"box-{index}-{frame}", ([], ""))
            if len(shapes) != 1:
                layout.refuse([(box.slide, f"Its {box.kind} did not reach PowerPoint. Write it in simpler Markdown.")])
            layout.expect(box, text_of(shapes[0]), "PowerPoint")
            content += re.sub(r'(r:(?:id|embed)=")rId', rf"\1rId{index + 1}000", placed(shapes[0], box))
            for link in re.findall(r"<Relationship [^>]*>", related):
                if "/slideLayout" not in link:
                    link = link.replace('Id="rId', f'Id="rId{index + 1}000')
                    parts[links] = parts[links].replace("</Relationships>", f"{link}</Relationships>")
        parts[slide] = parts[slide].replace(title, content)
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as package:
        for name, data in (parts | files).items():
            package.writestr(name, data)
