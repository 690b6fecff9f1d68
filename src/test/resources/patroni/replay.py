"""Runs a whole script against the recorded answers of a real cluster, in this process and in skipped time.

apple leads, and pear is its synchronous standby. `src/test/clusters/run patroni -k Scripts --record` renews the answers.
"""
import contextlib
import io
import json
import os
import pathlib
import re
import runpy
import socket
import subprocess
import sys
import tempfile
import time
import types
import unittest

HERE = pathlib.Path(__file__).resolve().parent
SCRIPTS = HERE.parents[3] / "processes/scripts/patroni"
ADDRESSES = {"apple": "10.77.0.11", "pear": "10.77.0.12", "plum": "10.77.0.13"}
CONFIG = "/etc/patroni/config.yml"
OK, WARNING, CRITICAL, UNKNOWN, NOT_HERE = 0, 1, 2, 3, 69

sys.path.insert(0, str(SCRIPTS))
# Each run imports the modules anew, which is much faster from bytecode.
BYTECODE = tempfile.TemporaryDirectory()
# The recorded configuration is JSON, so the tests need no PyYAML.
sys.modules["yaml"] = types.SimpleNamespace(safe_load=json.loads, YAMLError=ValueError)


def recorded(name):
    return json.loads((HERE / "answers" / f"{name}.json").read_text())


class Socket(io.BytesIO):
    def __init__(self, answer):
        super().__init__()
        self.answer = answer
        self.sendall = self.write

    def setsockopt(self, *_):
        pass

    def makefile(self, _):
        head, body = self.getvalue().decode().split("\r\n\r\n")
        status, answer = self.answer(*head.split()[:2], json.loads(body or "null"))
        return io.BytesIO(f"HTTP/1.0 {status} -\r\n\r\n{json.dumps(answer)}".encode())


class Replay(unittest.TestCase):
    """`changes` lists what the scripts have changed. `effects` says what happens after a change, and `refusals` rejects one."""

    def given(self, state, host="host", **settings):
        self.become(state)
        self.settings.update(settings)
        self.host = recorded(host)
        self.config = json.loads(self.host.pop(CONFIG, "{}"))
        self.roles = dict.fromkeys(ADDRESSES, "member")
        self.exit_codes = {"pgrep": 0 if self.config else 1}
        self.changes, self.effects, self.refusals = [], {}, {}
        self.seconds = 0

    def become(self, state):
        self.answers = recorded(state)

    @property
    def settings(self):
        return self.answers["config"][1]

    def own(self, name):
        return self.answers[f"{name} patroni"][1]

    def listed(self, name):
        return next(member for member in self.answers["cluster"][1]["members"] if member["name"] == name)

    def tag(self, name, **tags):
        self.own(name)["tags"] = self.listed(name)["tags"] = tags

    def unplug(self, name):
        del self.answers[f"{name} patroni"], self.answers[f"{name} health"]

    def unit(self, name, **properties):
        command = next(key for key in self.host if key.endswith(f"-- {name}"))
        for key, value in properties.items():
            self.host[command] = re.sub(f"(?m)^{key}=.*", f"{key}={value}", self.host[command])

    def check(self, command, code, says="", on="apple", **variables):
        """Returns the names of the objects."""
        name, *arguments = command.split()
        with tempfile.TemporaryDirectory() as self.root:
            config = json.dumps(self.config).replace('"apple"', f'"{on}"').replace(ADDRESSES["apple"] + ":8008", ADDRESSES[on] + ":8008")
            for path, text in {**self.host, **({CONFIG: config} if self.config else {})}.items():
                if path.startswith("/"):
                    file = pathlib.Path(self.root + path)
                    file.parent.mkdir(parents=True, exist_ok=True)
                    file.write_text(self._rooted(text))
            nodes = "\n".join(f"{node} {ADDRESSES[node]} {role}" for node, role in self.roles.items())
            variables = {"NODE": on, "NODES": nodes, "FACT_PATRONICONFIG": CONFIG, **variables}
            exit_code, self.output = self._run(name, arguments, {f"QUIESCE_{key}": self._rooted(value) for key, value in variables.items()})
        self.assertEqual(exit_code, code, self.output)
        self.assertIn(says, self.output)
        return re.findall(r"(?m)^object: ([^:\n]+)", self.output)

    def _rooted(self, text):
        """No path and no process id of a recording may mean something on this machine."""
        return re.sub(r"MainPID=[1-9]\d*", "MainPID=99999999", re.sub("/(etc|var)/", lambda path: self.root + path[0], text))

    def _run(self, name, arguments, environment):
        output = io.StringIO()
        surroundings = {
            sys: {"argv": [name, *arguments], "stdout": output, "stderr": io.StringIO(), "excepthook": sys.excepthook,
                  "pycache_prefix": BYTECODE.name, "dont_write_bytecode": False},
            os: {"environ": environment}, socket: {"create_connection": self._connect}, subprocess: {"run": self._command},
            time: {"sleep": self._sleep, "monotonic": lambda: self.seconds}}
        for script in SCRIPTS.glob("*.py"):
            sys.modules.pop(script.stem, None)
        with contextlib.ExitStack() as undo, self.assertRaises(SystemExit) as end:
            for module, values in surroundings.items():
                for key, value in values.items():
                    undo.callback(setattr, module, key, getattr(module, key))
                    setattr(module, key, value)
            try:
                runpy.run_module(name)
            except Exception:
                sys.excepthook(*sys.exc_info())
        return end.exception.code, output.getvalue()

    def _sleep(self, _):
        self.seconds += 25
        self.effects.get("waiting", lambda: None)()

    def _command(self, words, **_):
        line = " ".join(words)
        if words[:2] == ("systemctl", "show"):
            return subprocess.CompletedProcess(words, 0, self._rooted(self.host[line]), "")
        program = words[4] if words[0] == "runuser" else words[0]
        if program != "pgrep" and words[-1] != "status":
            self.changes.append(line if program == "systemctl" else f"{program} {words[-1]}")
        return subprocess.CompletedProcess(words, self.exit_codes.get(os.path.basename(program), 0), "", f"the error of {program}")

    def _connect(self, address, *_):
        host = next(name for name in ADDRESSES if ADDRESSES[name] == address[0])
        if f"{host} {'patroni' if address[1] == 8008 else 'health'}" not in self.answers:
            raise ConnectionRefusedError("Connection refused")
        return Socket(lambda *request: self._answer(host, *request))

    def _answer(self, host, method, path, body):
        topic = path.split("/")[-1]
        if method == "GET" or topic == "list":
            return self.answers.get(f"{host} {topic}") or self.answers.get(topic) or (502, "")
        if topic in self.refusals:
            return self.refusals[topic]
        if topic == "config":
            if not body:
                return 400, ""
            self.answers["config"][1] = {key: value for key, value in {**self.settings, **body}.items() if value is not None}
            for key, (_, answer) in self.answers.items():
                if key.endswith("patroni"):
                    answer["pause"] = "pause" in self.settings
        self.changes.append((topic, body or host))
        self.effects.get(topic, lambda: None)()
        return 200, ""
