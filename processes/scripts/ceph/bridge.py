# Sends many commands over one connection to Ceph, by the library that `ceph` itself uses.
# session.py runs this text where `ceph` runs, which may be a container. So it imports no other script.
import json
import os
import shutil
import sys
import threading
from concurrent import futures
from typing import Any, Callable

CONNECT_SECONDS = 5
READY = "ready"
MAX_AT_ONCE = 32
TIMED_OUT = 124


def has_plain_cli() -> bool:
    """A wrapper named `ceph`, or CEPH_ARGS, may choose another cluster or key than the library would."""
    if os.environ.get("CEPH_ARGS"):
        return False
    try:
        with open(shutil.which("ceph") or "", "rb") as program:
            return b"\nimport rados\n" in program.read(50000)
    except OSError:
        return False


def within(seconds: int, call: Callable[[], Any]) -> Any:
    """The library waits for a monitor without end, and cannot be interrupted."""
    watchdog = threading.Timer(seconds, os._exit, [1])
    watchdog.start()
    try:
        return call()
    finally:
        watchdog.cancel()


def send(connection: Any, daemon: str, request: str) -> Any:
    if daemon.startswith("osd."):
        return connection.osd_command(int(daemon[len("osd."):]), request, b"")
    return (connection.mgr_command if daemon == "mgr" else connection.mon_command)(request, b"")


def serve() -> None:
    """Answers each line of the input with one line, until the input ends. The requests of one line go side by side."""
    import rados  # type: ignore[import]
    connection = rados.Rados(conffile="")
    connection.conf_parse_env()
    within(CONNECT_SECONDS, connection.connect)
    print(READY, flush=True)

    def answer(daemon: str, request: Any) -> Any:
        try:
            code, out, message = send(connection, daemon, json.dumps(request))
            return abs(code), out, message
        except rados.Error as error:
            return 1, "", str(error)

    workers = futures.ThreadPoolExecutor(MAX_AT_ONCE)
    for line in sys.stdin:
        requests, seconds = json.loads(line)
        asked = [workers.submit(answer, *request) for request in requests]
        done = futures.wait(asked, seconds).done
        answers = [each.result() if each in done else (TIMED_OUT, "", "") for each in asked]
        print(json.dumps(answers, default=lambda raw: raw.decode("utf-8", "replace")), flush=True)


if __name__ == "__main__":
    try:
        if has_plain_cli():
            serve()
    finally:
        # The library's own shutdown may wait for the monitors.
        os._exit(0)
