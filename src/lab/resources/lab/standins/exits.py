"""How a stand-in ends with an error."""
import sys


def fail(text, code=1):
    """Writes the text to standard error, and returns the exit code."""
    sys.stderr.write(text)
    return code
