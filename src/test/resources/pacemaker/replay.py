"""Runs a whole script against the recorded answers of a real cluster, in this process and in skipped time.

The service runs on clover. `src/test/clusters/run pacemaker -k test_scripts --record` renews the answers, and xzless shows them.
"""
import contextlib
import io
import json
import lzma
import os
import re
import runpy
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from recorder import path_after, question

HERE = Path(__file__).resolve().parent
REPOSITORY = HERE.parents[3]
SCRIPTS = REPOSITORY / "processes/scripts/pacemaker"
NODES = "clover 10.77.0.11\ndaisy 10.77.0.12\nthyme 10.77.0.13"
OK, WARNING, CRITICAL, UNKNOWN, NOT_HERE = 0, 1, 2, 3, 69
FAILED = UNKNOWN

sys.path.insert(0, str(SCRIPTS))
# Each run imports the modules anew, which is much faster from bytecode.
BYTECODE = tempfile.TemporaryDirectory()


def recorded(name):
    return json.loads(lzma.decompress((HERE / "answers" / f"{name}.json.xz").read_bytes()))


class Replay(unittest.TestCase):
    """A command gets its recorded answers in their order, and then the last one again."""

    def given(self, *recordings):
        self.calls = [call for name in recordings for call in recorded(name)]

    def calls_of(self, program):
        found = [call for call in self.calls if call["command"].startswith(program)]
        self.assertTrue(found, f"{program} was not recorded")
        return found

    def edit(self, program, pattern, replacement):
        self.assertRegex(self.calls_of(program)[0]["out"], pattern)
        for call in self.calls_of(program):
            call["out"] = re.sub(pattern, replacement, call["out"])

    def fails(self, program, code, error):
        for call in self.calls_of(program):
            call.update(code=code, out="", err=error)

    def answer(self, words, stdin):
        command = question(words, stdin)
        call, *later = self.calls_of(command)
        if later:
            self.calls.remove(call)
        if call["saved"]:
            path_after("--save-output=", words).write_text(call["saved"])
        self.seconds = max(self.seconds, call["seconds"])
        self.has_more = self.has_more or bool(later)
        return subprocess.CompletedProcess(words, call["code"], call["out"], call["err"])

    def check(self, command, code, *says, **variables):
        """Returns the names of the objects. Afterwards, `changes` lists what the script has changed."""
        name, *arguments = command.split()
        output, self.changes, self.seconds, self.has_more = io.StringIO(), [], 0, False
        environment = {f"QUIESCE_{key}": value for key, value in {"NODE": "clover", "NODES": NODES, **variables}.items()}
        surroundings = {
            sys: {"argv": [name, *arguments], "stdout": output, "excepthook": sys.excepthook,
                  "pycache_prefix": BYTECODE.name, "dont_write_bytecode": False},
            os: {"environ": environment}, subprocess: {"run": self._run}, time: {"sleep": self._sleep, "monotonic": lambda: self.seconds}}
        for script in SCRIPTS.glob("*.py"):
            sys.modules.pop(script.stem, None)
        with contextlib.ExitStack() as undo, self.assertRaises(SystemExit) as end:
            for module, values in surroundings.items():
                for key, value in values.items():
                    undo.callback(setattr, module, key, getattr(module, key))
                    setattr(module, key, value)
            runpy.run_module(name)
        self.output = output.getvalue()
        self.assertEqual(end.exception.code, code, self.output)
        for words in says:
            self.assertIn(words, self.output)
        return re.findall(r"(?m)^object: (.+)", self.output)

    def _run(self, words, **options):
        if words[0] == "crm_attribute" or (words[0] == "systemctl" and words[1] in ("start", "enable", "disable")):
            self.changes.append(" ".join(word for word in words[1:] if word not in ("--type", "--node", "--name", "--update")))
        return self.answer(words, options["input"])

    def _sleep(self, _):
        """The recording keeps the time for as long as it lasts."""
        self.seconds += 0 if self.has_more else 30
        self.has_more = False
