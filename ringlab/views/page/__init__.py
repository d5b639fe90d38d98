"""What an exported page needs to live without a kernel; the pages themselves are made by `classroom/site`.

page.js, page.css      begins all of it; the looks of a page
guesses.js             questions that hold the lesson back until somebody has guessed
formulas.js            formulas, set by KaTeX
recording.js           the kill panel, replaying a recorded run
guided.js, guided.css  the explorer's questions; a script of its own, which travels with their answers
figures.js             plotly's figures, drawn when they come near
projector.js           large type, one step at a time
contents.js, search.js the sidebar; the search in the header
theme.js               light and dark
memory.js              what the browser keeps
"""
