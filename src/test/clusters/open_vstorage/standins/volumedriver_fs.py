#!/usr/bin/python3
"""Stand-in for a volumedriver: volumedriver_fs.py CONFIG MOUNTPOINT

The vPool is a real FUSE mount of a local folder. There is no backend: a snapshot counts as uploaded after the
volume's `upload_seconds`. Deleted snapshots stay in snapshots.json, from which the tests tell what was flushed.
"""
import json
import signal
import subprocess
import sys
import threading
import time
from dataclasses import asdict, dataclass
from pathlib import Path
from socketserver import ThreadingMixIn
from typing import Any
from xmlrpc.client import Fault
from xmlrpc.server import SimpleXMLRPCServer

import arakoon
from storagerouterclient import ERROR, PORT, REDIRECT

DATA = Path("/var/lib/volumedriver/data")
SNAPSHOTS = Path("/var/lib/volumedriver/snapshots.json")
START_SECONDS = 2
REGISTRY_TIMEOUT_SECONDS = 20


@dataclass
class Snapshot:
    volume: str
    name: str
    taken_at: float
    uploaded_at: float
    deleted_at: float | None = None

    def is_in_backend(self) -> bool:
        return time.time() >= self.uploaded_at


class Volumedriver:
    """Each public method is a call of the XML-RPC service."""

    def __init__(self, config: dict[str, Any]) -> None:
        self._id = config["id"]
        self._volumes: dict[str, dict[str, Any]] = config["volumes"]
        self._history = [Snapshot(**fields) for fields in json.loads(SNAPSHOTS.read_text())]
        self._lock = threading.Lock()

    def list_volumes(self) -> list[str]:
        try:
            arakoon.master(arakoon.config_of("voldrv"))
        except arakoon.NoMaster:
            time.sleep(REGISTRY_TIMEOUT_SECONDS)
            raise
        return sorted(self._volumes)

    def info_volume(self, volume: str) -> dict[str, object]:
        return {"volume_id": volume, "object_type": self._own(volume)["type"], "vrouter_id": self._id,
                "volume_size": 1 << 30, "halted": False, "failover_mode": "OK_SYNC", "failover_ip": "", "failover_port": 0}

    def list_snapshots(self, volume: str) -> list[str]:
        return list(self._snapshots(volume))

    def info_snapshot(self, volume: str, name: str) -> dict[str, object]:
        in_backend = self._snapshot(volume, name).is_in_backend()
        return {"snapshot_id": name, "in_backend": in_backend, "stored": 0 if in_backend else 1 << 20}

    def create_snapshot(self, volume: str, name: str) -> None:
        with self._lock:
            earlier = self._snapshots(volume)
            if self._own(volume)["type"] == "TEMPLATE":
                raise Fault(ERROR, "InvalidOperationException")
            if not all(snapshot.is_in_backend() for snapshot in earlier.values()):
                raise Fault(ERROR, "PreviousSnapshotNotOnBackendException")
            if name in earlier:
                raise Fault(ERROR, "the snapshot exists")
            now = time.time()
            self._history.append(Snapshot(volume, name, now, now + self._own(volume)["upload_seconds"]))
            self._save()

    def delete_snapshot(self, volume: str, name: str) -> None:
        with self._lock:
            self._snapshot(volume, name).deleted_at = time.time()
            self._save()

    def _own(self, volume: str) -> dict[str, Any]:
        if volume not in self._volumes:
            raise Fault(ERROR, "ObjectNotFoundException")
        if self._volumes[volume]["owner"] != self._id:
            raise Fault(REDIRECT, self._volumes[volume]["owner"])
        return self._volumes[volume]

    def _snapshots(self, volume: str) -> dict[str, Snapshot]:
        self._own(volume)
        return {each.name: each for each in self._history if each.volume == volume and each.deleted_at is None}

    def _snapshot(self, volume: str, name: str) -> Snapshot:
        snapshot = self._snapshots(volume).get(name)
        if snapshot is None:
            raise Fault(ERROR, "SnapshotNotFoundException")
        return snapshot

    def _save(self) -> None:
        draft = SNAPSHOTS.with_suffix(".new")
        draft.write_text(json.dumps([asdict(snapshot) for snapshot in self._history]))
        draft.replace(SNAPSHOTS)


class Server(ThreadingMixIn, SimpleXMLRPCServer):
    daemon_threads = True


def main(config: str, mount: Path) -> None:
    if any(mount.iterdir()):
        sys.exit("fuse: mountpoint is not empty")
    time.sleep(START_SECONDS)
    server = Server(("", PORT), logRequests=False, allow_none=True)
    server.register_instance(Volumedriver(json.loads(arakoon.resolve(config).read_text())))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    # systemd signals bindfs too, which then unmounts
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    fuse = subprocess.Popen(["bindfs", "-f", "-o", f"allow_other,fsname={mount.name}", DATA, mount])
    sys.exit(fuse.wait() or 1)


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]))
