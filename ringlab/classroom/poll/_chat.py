"""The codes in a saved chat, with their senders. The forms of Zoom and Teams are those of published chat logs."""

import re
from collections.abc import Iterator

from .codes import LIKE_ONE, found_in

# Zoom, BigBlueButton and most others begin a message with its time. Google Meet gives a span, on a line of its own.
TIME = r"\[?(?:[\d./-]{6,10},? )?\d\d?:\d\d(?::\d\d)?(?:\.\d+,[\d:.]+\n|[^\S\n]?[AP]M)?\]?"
MESSAGE_START = re.compile(rf"^(?={TIME})", re.MULTILINE)
ZOOM_NAME = r"From ([^:\n]{1,99}?)(?: [Tt]o [^:\n]+)?"
NAME = rf"(?:{ZOOM_NAME}|([^:\n]{{1,99}})):(?!\d\d(?![-\w]))"  # not the colon of a second time
SENDER = re.compile(rf"{TIME}(?:(?<=\n)|[ \t-]{{1,9}}){NAME}")
NO_NAME = re.compile(r"(?i)^((.*class )?poll|(my )?(answer|code|guess|vote)|anonymous)$")  # words that precede a code
QUOTING = (
    r"Reacted to|Replying to|Removed an? \S{1,20} reaction from|Hat auf|Antworten auf|A réagi à|Répondre à"
    r"|Se ha reaccionado a|Respondiendo a|Heeft gereageerd op|Antwoord verzenden naar|回应|正在回复"
)
QUOTE = re.compile(
    r"""Reacted to ["“](?s:.{0,999}?)["”] with """
    rf"""|(?:{QUOTING})\s?["“](?:.{{0,999}}["”]|[^"”]{{0,999}}["”])"""  # it may hold quotation marks or line breaks
    r"""|Reacted to (?s:.{0,99}?) with ["“]|Removed an? \S{1,20} reaction from .*"""  # some clients use no marks
    r"|(?:^|: )[ \t]{0,9}> .*",  # Markdown
    re.MULTILINE,
)
TEAMS_TIME = r"\n+.{0,99}\d:\d\d.{0,9}$"
TEAMS_HEADER = re.compile(
    rf"""^(?:(?P<reply>Begin[ ]Reference,).{{0,99}} | .{{0,99}}\b(?P<word>\w+)[^\w\n]{{0,20}})  # a preview: 03-1A
    [ ](?:by|von|par|de|por|da|di|door|av|af|od|przez|от|від)[ ] (?P<name>[^:\n]{{1,99}})  # by Ada Park
    (?P<own>{TEAMS_TIME})? \n+(?P=name)(?:[ ]\(.*\))?$ (?(own)|{TEAMS_TIME})  # name and time, in either order
    (?(reply)(?:(?:\n+.+){{0,2}}?{TEAMS_TIME}\n+.+)?  # the name, time and text of the quoted message
    |(?=(?:(?!{TEAMS_TIME})[\s\S]){{0,200}}?(?P=word)))  # or the message, which has the preview's last word""",
    re.MULTILINE | re.VERBOSE,
)


def codes_by_sender(text: str) -> Iterator[tuple[str, str]]:
    """Yield the sender and each code that is not just quoted. The sender is "" unless a time and a name precede it."""
    text = "\n".join(line.rstrip() for line in text.replace("\xa0", " ").splitlines())
    text = TEAMS_HEADER.sub(r"00:00:00 \g<name>:", text)  # as in Zoom's recordings
    for message in MESSAGE_START.split(text):
        sender = ""
        header, first = SENDER.match(message), LIKE_ONE.search(message)
        if header and first and header.end() <= first.start():
            sender = NO_NAME.sub("", (header[1] or header[2]).strip())
        for line in QUOTE.sub(" ", message).split("\n"):
            for code in found_in(line):
                yield sender, code
            if not re.search(r":\d\d:\d\d", message[:22]):  # unlike Zoom's and Meet's logs, this may be typed by hand
                sender = ""
