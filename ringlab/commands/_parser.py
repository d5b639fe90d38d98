"""An argument parser that reports an unknown option before any other mistake.

argparse takes the value of an unknown option for a positional argument, and complains about that first.
"""

import argparse
import re
from collections.abc import Iterable, Sequence
from typing import Any, NoReturn

OPTION = re.compile(r"--?[A-Za-z][\w-]*(=.*)?")


class Parser(argparse.ArgumentParser):
    """Accepts what `ArgumentParser` accepts. Only its errors differ."""

    _words: Sequence[str] = ()

    def parse_known_args(self, args: Iterable[str] | None = None, namespace: Any = None) -> Any:
        if args is not None:
            args = self._words = list(args)
        return super().parse_known_args(args, namespace)

    def error(self, message: str) -> NoReturn:
        if unknown := self._unknown_option():
            message = f"unrecognized arguments: {unknown}"
        super().error(message)

    def _unknown_option(self) -> str:
        """Return the first, or "". The words after a subcommand or a script are not this parser's to judge."""
        passes_on = any(action.nargs in (argparse.PARSER, argparse.REMAINDER) for action in self._actions)
        expects_value = False
        for word in self._words:
            if word == "--":
                break
            if word[:1] in self.prefix_chars and OPTION.fullmatch(word):
                name, equals, _ = word.partition("=")
                action = self._action_for(name)
                if action is None:
                    return name
                expects_value = action.nargs != 0 and not equals
            elif passes_on and not expects_value:
                break
            else:
                expects_value = False
        return ""

    def _action_for(self, name: str) -> argparse.Action | None:
        """The action of an option, which may be abbreviated or, as in -oFILE, joined to its value."""
        actions = {option: action for action in self._actions for option in action.option_strings}
        if name in actions:
            return actions[name]
        for option, action in actions.items():
            if self.allow_abbrev and option.startswith(name):
                return action
            if option == name[:2] and action.nargs != 0:
                return action
        return None
