"""Stand-in for the volumedriver's Python client before 6.0, which can list neither one node's volumes nor Edge clients."""
import json
from types import SimpleNamespace
from typing import Any
from xmlrpc.client import Fault, ServerProxy

import arakoon

PORT = 26203
# fault codes: the text of the first is the volume's owner, and that of the second names an exception
REDIRECT = 302
ERROR = 500


class ClusterNotReachableException(Exception):
    pass


class InvalidOperationException(Exception):
    pass


class ObjectNotFoundException(Exception):
    pass


class PreviousSnapshotNotOnBackendException(Exception):
    pass


class SnapshotNotFoundException(Exception):
    pass


EXCEPTIONS = {kind.__name__: kind for kind in (
    InvalidOperationException, ObjectNotFoundException, PreviousSnapshotNotOnBackendException, SnapshotNotFoundException)}


class LocalStorageRouterClient:
    def __init__(self, config: str) -> None:
        try:
            settings = json.loads(arakoon.resolve(config).read_text())
        except arakoon.NoMaster:
            raise RuntimeError("Could not determine the Arakoon master node") from None
        except FileNotFoundError:
            raise RuntimeError(f"{config}: cannot open file") from None
        self._local = settings["id"]
        self._addresses = settings["addresses"]

    def list_volumes(self) -> list[str]:
        return list(self._call(self._local, "list_volumes"))

    def info_volume(self, volume: str) -> SimpleNamespace:
        return SimpleNamespace(**self._call(self._local, "info_volume", volume))

    def list_snapshots(self, volume: str) -> list[str]:
        return list(self._call(self._local, "list_snapshots", volume))

    def info_snapshot(self, volume: str, name: str) -> SimpleNamespace:
        return SimpleNamespace(**self._call(self._local, "info_snapshot", volume, name))

    def create_snapshot(self, volume: str, name: str) -> None:
        self._call(self._local, "create_snapshot", volume, name)

    def delete_snapshot(self, volume: str, name: str) -> None:
        self._call(self._local, "delete_snapshot", volume, name)

    def _call(self, node: str, method: str, *arguments: str) -> Any:
        try:
            with ServerProxy(f"http://{self._addresses[node]}:{PORT}/") as server:
                return getattr(server, method)(*arguments)
        except Fault as fault:
            if fault.faultCode == REDIRECT:
                return self._call(fault.faultString, method, *arguments)
            raise EXCEPTIONS.get(fault.faultString, RuntimeError)(f"got fault response {method}") from None
        except OSError:
            if node == self._local:
                raise ClusterNotReachableException() from None
            raise RuntimeError(f"failed to send XMLRPC request {method}") from None
