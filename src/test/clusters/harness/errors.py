"""The two ways in which a test goes wrong. An AssertionError blames the product, and any other exception blames the harness."""
import time
from collections.abc import Callable
from typing import TypeVar

T = TypeVar("T")

TIMEOUT_SECONDS = 1200.0


class HarnessError(Exception):
    """The harness or the cluster did not do its part, so the test says nothing about the product."""


def wait_for(what: str, probe: Callable[[], T | None], timeout: float = TIMEOUT_SECONDS, every: float = 1) -> T:
    """Returns the probe's first true value. A HarnessError of the probe means "not yet"."""
    deadline = time.monotonic() + timeout
    while True:
        cause = ""
        try:
            if found := probe():
                return found
        except HarnessError as error:
            cause = f": {error}"
        if time.monotonic() >= deadline:
            raise HarnessError(f"waited {timeout:.0f} s in vain for {what}{cause}")
        time.sleep(every)


def expect(what: str, probe: Callable[[], T | None], timeout: float = TIMEOUT_SECONDS, every: float = 1) -> T:
    """Like wait_for, but a timeout is the product's fault."""
    try:
        return wait_for(what, probe, timeout, every)
    except HarnessError as error:
        raise AssertionError(str(error)) from None
