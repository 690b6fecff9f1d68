"""Makes the two samples again, from a lab on this machine. Usage: python3 make_samples.py PORT"""
import base64
import json
import sys
import time
import urllib.request
from pathlib import Path
from typing import Any

HEADERS = {"Authorization": "Basic " + base64.b64encode(b"operator:lab").decode(), "Content-Type": "application/json"}
SAMPLES = [
    ("vxvm", "vxvm-clean-leave", "vx-lab", {"node": "vx-2"}),
    ("openvstorage", "open-vstorage-shutdown", "ovs-lab-systemd", {}),
]


def runs(path: str, body: Any = None) -> Any:
    url = f"http://127.0.0.1:{int(sys.argv[1])}/api/v1/runs{path}"
    with urllib.request.urlopen(urllib.request.Request(url, body and json.dumps(body).encode(), HEADERS)) as answer:
        return json.load(answer)


for stack, runbook, cluster, variables in SAMPLES:
    start = {"runbook": runbook, "cluster": cluster, "planOnly": True, "variables": {"reason": "sample", **variables}}
    run = runs("", start)["id"]
    while not runs(f"/{run}")["settled"]:
        time.sleep(2)
    bundle = runs(f"/{run}/support-bundle.json")
    # one output of each probe keeps the sample small
    longest = {command["label"]: command for command in sorted(bundle["commands"], key=lambda c: len(c["out"]))}
    bundle["omitted"]["commands"] += len(bundle["commands"]) - len(longest)
    bundle["commands"] = sorted(longest.values(), key=lambda c: c["no"])
    Path(__file__).with_name(f"lab-{stack}.json").write_text(json.dumps(bundle, indent=1) + "\n")
