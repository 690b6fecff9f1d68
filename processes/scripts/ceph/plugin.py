# How a script answers: as a monitoring plugin, or as a change that succeeds or fails.
import subprocess
import sys
from typing import Callable, Iterable, List, NamedTuple, Sequence, Tuple

OK, WARNING, CRITICAL, UNKNOWN = range(4)
NOT_HERE = 69
TIMED_OUT = 124
MAX_NAMED = 5
NOT_UNDERSTOOD = (AttributeError, LookupError, TypeError, ValueError)

Items = Sequence[Tuple[str, str]]


class Failure(Exception):
    """The script cannot do its job. The message is a sentence for the operator."""


class NotHere(Failure):
    """This host cannot administer the cluster, and nothing was changed. Quiesce asks the next one."""


class Result(NamedTuple):
    status: int
    sentence: str
    objects: Items = ()
    nodes: Items = ()
    remedy: str = ""
    advice: str = ""
    # This warning does not hold up a shutdown on battery.
    is_note_on_battery: bool = False
    # Waiting may help. A warning needs no such mark if stack.yml lists its objects as passing.
    may_pass: bool = False

    def lines(self) -> List[str]:
        """Clients choose their own names, so no text may begin a line of its own."""
        lines = [self.sentence.replace("|", "/")]
        for field, items in (("object", self.objects), ("node", self.nodes)):
            lines += [f"{field}: {name}: {detail}" if detail else f"{field}: {name}" for name, detail in items]
        lines += [f"{field}: {text}" for field, text in (("remedy", self.remedy), ("advice", self.advice)) if text]
        lines += ["battery: note"] if self.is_note_on_battery else []
        lines += ["wait: yes"] if self.may_pass else []
        return [" ".join(line.split()) for line in lines]


def check(decide: Callable[[List[str]], Result]) -> None:
    """Runs a check with the script's arguments. What it cannot find out is unknown."""
    def answer(arguments: List[str]) -> Tuple[int, List[str]]:
        result = decide(arguments)
        return result.status, result.lines()
    _finish(answer, UNKNOWN)


def change(work: Callable[[List[str]], str]) -> None:
    """Runs a change that returns a sentence on what it has done."""
    command(lambda arguments: "done: " + work(arguments))


def command(work: Callable[[List[str]], str]) -> None:
    """Runs a query, or a change whose answer the run keeps, and prints what it returns."""
    _finish(lambda arguments: (0, [work(arguments)]), 1)


def _finish(answer: Callable[[List[str]], Tuple[int, List[str]]], failed: int) -> None:
    try:
        code, lines = answer(sys.argv[1:])
    except Failure as failure:
        code, lines = NOT_HERE if isinstance(failure, NotHere) else failed, [" ".join(str(failure).split())]
    except NOT_UNDERSTOOD as error:
        code, lines = failed, [f"An answer was not understood: {error!r}."]
    # Python 3.6 writes ASCII if the login has no locale.
    sys.stdout.buffer.write("".join(line + "\n" for line in lines).encode("utf-8", "replace"))
    sys.exit(code)


class Answer(NamedTuple):
    code: int
    out: str
    err: str

    def text(self, what: str, expected: Sequence[int] = (0,)) -> str:
        if self.code == TIMED_OUT:
            raise Failure(f"{what} timed out.")
        if self.code not in expected:
            raise Failure(f"{what} exited with {self.code}: {last_line(self.err or self.out)}")
        return self.out


def run(words: Sequence[str], timeout_seconds: int) -> Answer:
    """Stdin is closed, because `cephadm shell` would read it."""
    try:
        done = subprocess.run(words, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                              timeout=timeout_seconds, encoding="utf-8", errors="replace")
    except subprocess.TimeoutExpired:
        return Answer(TIMED_OUT, "", "")
    except OSError as error:
        return Answer(127, "", str(error))
    return Answer(done.returncode, done.stdout, done.stderr)


def last_line(text: str) -> str:
    return text.strip().rpartition("\n")[2][:300]


def listed(names: Iterable[str]) -> str:
    """Returns "a, b and c", or the first few and a count."""
    words = list(names)
    if len(words) > MAX_NAMED:
        words[MAX_NAMED - 1:] = [f"{len(words) - MAX_NAMED + 1} more"]
    return " and ".join(filter(None, [", ".join(words[:-1])] + words[-1:]))


def verb(count: int, one: str = "is", many: str = "are") -> str:
    return one if count == 1 else many
