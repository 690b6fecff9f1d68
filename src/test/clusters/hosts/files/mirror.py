#!/usr/bin/env python3
"""Serves the apt repository. A package takes as many seconds as /run/mirror-delay says."""
import os
import time
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

DELAY = Path("/run/mirror-delay")


class Mirror(SimpleHTTPRequestHandler):
    def do_GET(self) -> None:
        if self.path.endswith(".deb") and DELAY.exists():
            time.sleep(int(DELAY.read_text()))
        super().do_GET()


os.chdir("/srv")
ThreadingHTTPServer(("", 80), Mirror).serve_forever()
