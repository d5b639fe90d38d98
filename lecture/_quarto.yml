project:
  render: [ring-allreduce.qmd]

from: markdown+autolink_bare_uris
slide-level: 2
shift-heading-level-by: 0
filters:
  - path: style/slides.lua
    at: pre-ast

format:
  revealjs:
    theme: [default, style/reveal.scss]
    width: 1280
    height: 720
    margin: 0
    embed-resources: true
    html-math-method: mathml
    auto-stretch: false
    slide-number: c
    transition: none
    code-line-numbers: false
    code-copy: false
  typst:
    template: style/page.typ
    keep-typ: true
  pptx:
    reference-doc: style/reference.pptx
    syntax-highlighting: tango  # the default has pale comments
