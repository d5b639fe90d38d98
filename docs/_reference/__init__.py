"""Write the API reference as Markdown, from the docstrings and the list of topics in topics.toml."""
