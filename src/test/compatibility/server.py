"""A build of Quiesce with its lab, and the facts of its answers that a client may rely on."""
import base64
import contextlib
import http.client
import json
import re
import subprocess
import tempfile
import time
import zipfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

TRANSPORT = {'date', 'content-length', 'transfer-encoding', 'connection', 'keep-alive', 'last-modified', 'etag'}
VARYING = re.compile(r"[0-9a-f]{8}(-?[0-9a-f]{4}){0,6}|nonce-[^']+|(?<=127\.0\.0\.1:)\d+|\d{4}-\d\d-\d\d[\d-]*", re.IGNORECASE)
TIME = re.compile(r'\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-][\d:]+)')


def sorted_query(header: str) -> str:
    """The order of a redirect's parameters differs from start to start."""
    path, mark, query = header.partition('?')
    return path + mark + '&'.join(sorted(query.split('&')))


def shape(value: Any, path: str) -> Iterator[str]:
    """Yields the type of each field, and how a time writes its zone."""
    moment = TIME.fullmatch(value) if isinstance(value, str) else None
    yield f'{path}: ' + ('time ' + moment[1] if moment else type(value).__name__)
    if isinstance(value, dict):
        for name, field in value.items():
            yield from shape(field, path + '.' + VARYING.sub('*', name))
    elif isinstance(value, list):
        for entry in value:
            yield from shape(entry, path + '[]')


def metrics(text: str) -> set[str]:
    """Returns the types, and the names with their labels."""
    return {line if line.startswith('#') else re.sub(r'="[^"]*"| \S+$', '', line) for line in text.splitlines() if not line.startswith('# HELP')}


class Server:
    def __init__(self, port: int) -> None:
        self.port = port
        self.stage = ''
        self.location = ''
        self.values: dict[str, str] = {}
        self.answers: dict[str, set[str]] = {}

    def send(self, method: str, path: str, body: Any = None, user: str = 'admin', is_compared: bool = True) -> Any:
        """Sends a text as a form, and any other body as JSON. Returns the JSON of the answer, if it has any."""
        headers = {'Authorization': 'Basic ' + base64.b64encode(f'{user}:lab'.encode()).decode()} if user else {}
        if isinstance(body, str):
            headers['Content-Type'], body = 'application/x-www-form-urlencoded', body.format_map(self.values)
        elif body is not None:
            headers['Content-Type'], body = 'application/json', body if isinstance(body, bytes) else json.dumps(body)
        with contextlib.closing(http.client.HTTPConnection('127.0.0.1', self.port, timeout=120)) as connection:
            connection.request(method, path.format_map(self.values), body, headers)
            response = connection.getresponse()
            kind = response.getheader('Content-Type', '')
            content = b'' if 'event-stream' in kind else response.read()
        self.location = response.getheader('Location', '')
        facts = {f'status {response.status}'}
        facts |= {f'{name}: ' + VARYING.sub('*', sorted_query(value)) for name, value in response.getheaders() if name.lower() not in TRANSPORT}
        document = None
        with contextlib.suppress(ValueError):
            document = json.loads(content)
        facts.update(metrics(content.decode()) if path.endswith('prometheus') and response.status == 200 else shape(document, '$'))
        if is_compared:
            self.answers[f'{method} {path} ({self.stage}, {user or "no login"})'] = facts
        return document


def edit_runbooks(jar: Path, folder: Path) -> None:
    """Saves edited copies of two shipped diagrams, which then need a release."""
    folder.mkdir()
    with zipfile.ZipFile(jar) as files:
        for name in 'vxvm-rejoin.bpmn', 'ceph-start-host.bpmn':
            diagram = files.read('BOOT-INF/classes/processes/' + name)
            (folder / name).write_bytes(diagram.replace(b'name="Lock cluster"', b'name="Lock it"'))


@contextlib.contextmanager
def started(jar: Path) -> Iterator[Server]:
    line = ['java', '-Xmx512m', '-XX:TieredStopAtLevel=1', '-XX:ReservedCodeCacheSize=240m', '-jar', str(jar), '--server.port=0',
            '--quiesce.lab-pace=0.05', '--quiesce.schedule.enabled=false', '--quiesce.status.after-runs=false', '--quiesce.seal.every=1d',
            '--quiesce.approval.second-person=true', '--quiesce.runbooks=edited']
    with tempfile.TemporaryDirectory() as folder:
        edit_runbooks(jar, Path(folder, 'edited'))
        log = Path(folder, 'log')
        with log.open('w') as output, subprocess.Popen(line, cwd=folder, stdout=output, stderr=output) as java:
            try:
                while not (address := re.search(r'localhost:(\d+)/camunda', log.read_text())):
                    if java.poll() is not None:
                        raise RuntimeError(log.read_text())
                    time.sleep(1)
                yield Server(int(address[1]))
            finally:
                java.terminate()
