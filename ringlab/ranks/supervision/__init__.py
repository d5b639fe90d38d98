"""The caller's side of one call: collect every answer, or report a death, deadlock or timeout."""
