"""`show`, which every figure has."""


class Showable:
    """A figure or a widget that can display itself from anywhere in a cell."""

    def show(self) -> None:
        """Display the figure, also from a loop or a function."""
        from IPython.display import display

        display(self)
