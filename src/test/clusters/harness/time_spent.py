"""Where the time of a rolling reboot went, by the saved records of the series and of its hosts."""
import json
import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from itertools import pairwise
from pathlib import Path
from typing import Any, NamedTuple

REBOOTS, CHANGES, CHECKS, ENGINE = KINDS = ("reboots", "changes and waits", "checks", "engine and pauses")


class Span(NamedTuple):
    begin: float
    end: float
    kind: str


def time_spent(folder: Path) -> dict[str, float]:
    """Seconds by kind, from the approval to the end."""
    records = [json.loads(file.read_text()) for file in folder.glob("*.json")]
    series = max((record["run"] for record in records if record["run"]["series"]), key=lambda run: _seconds(run["run"]["ended"]))
    approved = min(_seconds(each["at"]) for each in series["decisions"] if each["choice"] == "approve")
    whole = Span(approved, _seconds(series["run"]["ended"]), ENGINE)
    return _divide(whole, [span for record in records for span in _spans(record["commands"])])


def _divide(whole: Span, spans: Sequence[Span]) -> dict[str, float]:
    """Where spans overlap, the first of KINDS counts."""
    times = {time for span in (whole, *spans) for time in (span.begin, span.end) if whole.begin <= time <= whole.end}
    sums = dict.fromkeys(KINDS, 0.0)
    for begin, end in pairwise(sorted(times)):
        covering = (span.kind for span in (whole, *spans) if span.begin <= begin and end <= span.end)
        sums[min(covering, key=KINDS.index)] += end - begin
    return sums


def _spans(commands: Iterable[Any]) -> Iterator[Span]:
    """The pause before a successful poll is Quiesce's, because the cluster may have been ready all that time."""
    rebooted, last_line, last_end = 0.0, "", 0.0
    for command in sorted((each for each in commands if each["ended"]), key=lambda each: _seconds(each["sent"])):
        sent, ended = _seconds(command["sent"]), _seconds(command["ended"])
        is_reboot = command["change"] and command["step"] == "Task_RebootHosts"
        if is_reboot:
            rebooted = sent
        if is_reboot or (rebooted and _finds_host_booting(command)):
            yield Span(rebooted, ended, REBOOTS)
        elif command["step"] == "Task_SampleCommand":
            in_vain = command["exit"] != 0 and command["line"] == last_line
            yield Span(last_end if in_vain else sent, ended, CHANGES)
        else:
            yield Span(sent, ended, CHANGES if command["change"] else CHECKS)
        last_line, last_end = command["line"], ended


def _finds_host_booting(command: Any) -> bool:
    output = (command["out"] or {}).get("text", "")
    return "end of boot" in command["line"] and not re.search(r"^(running|degraded)$", output, re.MULTILINE)


def _seconds(time: str) -> float:
    return datetime.fromisoformat(time).timestamp()
