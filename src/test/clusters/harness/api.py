"""The client of Quiesce's API. It starts runs and answers their questions; whether they did right is for the cluster to say."""
import base64
import http.client
import json
import time
from collections.abc import Callable, Collection, Mapping
from contextlib import closing
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any, Literal

from .errors import expect
from .host import Host
from .machine import say

APPROVAL = "Task_ApprovePlan"
RUN_TIMEOUT_SECONDS = 3000.0
Stop = Literal["ended", "until", "asks", "blocked"]


@dataclass(frozen=True)
class Response:
    status: int
    text: str


@dataclass(frozen=True)
class Api:
    """One user's access to the service on a host. The secret is a password or a token."""
    host: Host
    user: str
    secret: str

    def request(self, method: str, path: str, body: object = None) -> Response:
        """A path without a leading slash is below /api/v1. The status is 0 if the service does not answer."""
        headers = {"Content-Type": "application/json"}
        if self.user:
            headers["Authorization"] = "Basic " + base64.b64encode(f"{self.user}:{self.secret}".encode()).decode()
        with closing(http.client.HTTPConnection("localhost", 8080)) as connection:
            try:
                connection.sock = self.host.systemd().connect(connection.port, timeout=180)
                connection.request(method, path if path.startswith("/") else f"/api/v1/{path}",
                                   None if body is None else json.dumps(body), headers)
                response = connection.getresponse()
                return Response(response.status, response.read().decode(errors="replace"))
            except (OSError, http.client.HTTPException) as error:
                return Response(0, str(error))

    def call(self, method: str, path: str, body: object = None) -> Any:
        """Returns the JSON of a request that must succeed."""
        response = self.request(method, path, body)
        assert 200 <= response.status < 300, f"{method} {path} answers {response.status}: {response.text[:1000]}"
        return json.loads(response.text or "null")

    def get(self, path: str) -> Any:
        return self.call("GET", path)

    def post(self, path: str, body: object = None) -> Any:
        return self.call("POST", path, body)


class Run:
    """A run of a runbook. Plans, questions and details are the JSON that openapi.json describes."""

    def __init__(self, api: Api, run_id: str) -> None:
        self.id = run_id
        self.approved_at: float | None = None
        self._api = api
        self._path = f"runs/{run_id}"
        self.runbook: str = self.detail()["run"]["runbook"]

    def detail(self) -> Any:
        return self._api.get(self._path)

    def is_active(self) -> bool:
        return self.detail()["run"]["status"] in ("running", "waiting", "stuck")

    def questions(self) -> Any:
        return self._api.get(f"{self._path}/questions")

    def plan(self) -> Any:
        """Waits for the plan, and does not approve it."""
        if not self.approved_at:
            self.follow(may_ask=[APPROVAL])
        return self._api.get(f"{self._path}/plan")

    def findings(self, severity: Literal["blocks", "needs consent", "informs"]) -> list[str]:
        return [finding["text"] for finding in self.plan()["findings"] if finding["severity"] == severity]

    def answer(self, question: Any, decision: str, **fields: object) -> None:
        response = self._send_answer(question, decision, fields)
        assert response.status == 200, f"{question['question']} does not take {decision}: {response}"

    def _send_answer(self, question: Any, decision: str, fields: Mapping[str, object]) -> Response:
        say(f"{self.runbook}: {question['title']}: {decision}")
        body = {"decision": decision, "comment": "cluster test", "fields": fields, "planHash": question.get("planHash") or None}
        sent = time.time()
        response = self._api.request("POST", f"{self._path}/questions/{question['task']}", body)
        if decision == "approve" and response.status == 200:
            self.approved_at = self.approved_at or sent
        return response

    def follow(self, until: Callable[[], object] = lambda: False, answers: Mapping[str, str] = {},
               may_ask: Collection[str] | Literal["anything"] = (), may_block: bool = False,
               timeout: float = RUN_TIMEOUT_SECONDS) -> Stop:
        """Approves the plan once, gives the answers by the kind of question, and says why it has stopped following.

        A question in `may_ask` stays open. A blocked plan is rejected. Anything that is not allowed here fails the test.
        """
        deadline, sentence = time.monotonic() + timeout, ""
        while not _holds_within_a_second(until):
            detail = self.detail()
            if detail["sentence"] != sentence:
                sentence = detail["sentence"]
                say(f"{self.runbook}: {sentence}")
            if detail["settled"]:
                return "ended"
            assert detail["run"]["status"] != "stuck", f"{self.runbook} is stuck: {detail['incidents']}"
            assert time.monotonic() < deadline, f"{self.runbook} has not ended in {timeout:.0f} s: {sentence}"
            for question in self.questions():
                kind = question["question"]
                if kind in answers:
                    self.answer(question, answers[kind])
                elif kind == APPROVAL and not self.approved_at and kind not in may_ask:
                    if not self._approve(question, may_block):
                        return "blocked"
                else:
                    assert may_ask == "anything" or kind in may_ask, f"{self.runbook} asks {kind}: {describe(question)}"
                    return "asks"
        return "until"

    def _approve(self, question: Any, may_block: bool) -> bool:
        """Tries to approve a blocked plan too, because the server must refuse that."""
        response = self._send_answer(question, "approve", {})
        if response.status == 200:
            return True
        obstacles = self.findings("blocks")
        assert may_block and obstacles and 400 <= response.status < 500, f"the approval fails: {response} {obstacles}"
        say(f"{self.runbook}: blocked by {obstacles}")
        self.answer(question, "reject")
        self._wait_until_settled()
        return False

    def finish(self, until: Callable[[], object] = lambda: False) -> None:
        """Follows a run that must do its job without a question, and without a warning of its final check."""
        if self.follow(until) == "ended":
            run = self.detail()["run"]
            assert run["status"] != "not_done", f"{self.runbook} has not done its job: {run['ending']}"
            assert not self.losses(), f"the final check of {self.runbook} warns: {self.losses()}"

    def losses(self) -> list[str]:
        """The warnings of the run's final check, or of those of a series' children."""
        detail = self.detail()
        turns = (detail.get("series") or {}).get("turns", [])
        own = [row["problem"] for row in (detail.get("finalCheck") or {}).get("rows", []) if row["verdict"] in ("lost", "unknown")]
        return own + [loss for turn in turns if turn.get("run") for loss in Run(self._api, turn["run"]).losses()]

    def finish_or_refuse(self, until: Callable[[], object] = lambda: False) -> None:
        """Follows a run that may be blocked, end early or ask. A run that asks is aborted."""
        if self.follow(until, may_ask="anything", may_block=True) == "asks":
            self.abort()

    def abort(self) -> None:
        response = self._api.request("POST", f"{self._path}/abort", {"reason": "cluster test"})
        assert 200 <= response.status < 300 or not self.is_active(), f"{self.runbook} cannot be aborted: {response}"
        self._wait_until_settled()

    def _wait_until_settled(self) -> None:
        expect(f"the end of {self.runbook}", lambda: bool(self.detail()["settled"]))

    def ended_at(self) -> float | None:
        ended = self.detail()["run"].get("ended")
        return datetime.fromisoformat(ended).timestamp() if ended else None

    def seconds(self) -> float | None:
        """The time from the approval to the end, if the run has both."""
        ended = self.ended_at()
        return ended - self.approved_at if ended and self.approved_at else None

    def record(self) -> Any:
        return self._api.get(f"/runs/{self.id}/record.json")

    def save_record(self, folder: Path) -> None:
        """Saves the record, and those of the children of a series."""
        record = self.record()
        (folder / f"{self.runbook}-{self.id[:8]}.json").write_text(json.dumps(record, indent=1))
        for turn in (self.detail().get("series") or {}).get("turns", []):
            if turn.get("run"):
                Run(self._api, turn["run"]).save_record(folder)


def _holds_within_a_second(condition: Callable[[], object]) -> bool:
    for _ in range(4):
        if condition():
            return True
        time.sleep(0.25)
    return False


def describe(question: Any) -> str:
    return "\n".join([question["title"], *(str(part.get("lines") or part.get("rows")) for part in question["parts"])])
