"""How a stand-in ends with an error."""
import sys


def fail(text, code=1):
    """Writes the text to standard error, and returns the exit code."""
    sys.stderr.write(text)
    return code


class Refused(Exception):
    """An error that ends a stand-in: its exit code, its text, and any standard output that comes with it."""

    def __init__(self, code, text, out=None):
        super().__init__(text)
        self.code, self.text, self.out = code, text, out
