#!/usr/bin/env python3
"""recorder.py FILE SCRIPT [ARGUMENT ...] runs a script on a real node, and saves what each of its commands has answered."""
import hashlib
import json
import lzma
import runpy
import subprocess
import sys
import time
from pathlib import Path


def path_after(prefix, words):
    return next((Path(word[len(prefix):]) for word in words if word.startswith(prefix)), None)


def question(words, stdin):
    """A command without its temporary paths, but with a digest of the CIB that it is given."""
    file = path_after("CIB_file=", words)
    cib = file.read_text() if file else stdin
    line = " ".join(word for word in words if not word.startswith(("env", "CIB_file=", "--save-output=")))
    return f"{line} < {hashlib.sha256(cib.encode()).hexdigest()[:12]}" if cib else line


def main():
    calls, run, begun = [], subprocess.run, time.monotonic()

    def record(words, **options):
        result, saved = run(words, **options), path_after("--save-output=", words)
        calls.append({"command": question(words, options["input"]), "seconds": round(time.monotonic() - begun, 2), "code": result.returncode,
                      "out": result.stdout, "err": result.stderr, "saved": saved and saved.read_text()})
        return result

    subprocess.run = record
    _, file, *sys.argv = sys.argv
    sys.path.insert(0, str(Path(sys.argv[0]).parent))
    try:
        runpy.run_path(sys.argv[0])
    finally:
        Path(file).write_bytes(lzma.compress(json.dumps(calls, indent=1).encode()))


if __name__ == "__main__":
    main()
