"""The sandbox's only network, and the keys that are valid in it. The harness itself is on the bridge, as are the BMCs."""
import functools
import os
from pathlib import Path

from . import sandbox
from .machine import FILES, attempt, execute

PREFIX = "10.77.0"
SUBNET = f"{PREFIX}.0/24"


def address(number: int) -> str:
    """The harness is 1, its own hosts are 2 to 10, a cluster's hosts count from 11 and their BMCs from 111."""
    return f"{PREFIX}.{number}"


@functools.cache
def _bridge() -> str:
    sandbox.current()
    execute("ip", "link", "set", "lo", "up")
    execute("ip", "link", "add", "lan", "address", _mac(1), "up", "type", "bridge")
    execute("ip", "address", "add", f"{address(1)}/24", "dev", "lan")
    return "lan"


def listen_on(number: int) -> str:
    """Gives the harness a further address, and returns it."""
    execute("ip", "address", "replace", f"{address(number)}/24", "dev", _bridge())
    return address(number)


class Cable:
    """A host's connection to the bridge."""

    def __init__(self, number: int) -> None:
        self._number = number
        self._port = f"{_bridge()}{number}"

    def plugging_in(self) -> list[str]:
        """The start of a command line that connects a new network namespace."""
        return [str(FILES / "plug-in.sh"), f"/proc/{os.getpid()}/ns/net", self._port, _mac(self._number), address(self._number)]

    def set_connected(self, connected: bool) -> None:
        execute("ip", "link", "set", self._port, "up" if connected else "down")

    def remove(self) -> None:
        # The kernel may have removed it already, together with the host's namespace.
        attempt(["ip", "link", "delete", self._port])


@functools.cache
def ssh_key(name: str) -> Path:
    """A private key that lasts for this invocation. The public key is beside it, with the suffix .pub."""
    key = sandbox.current().folder / f"key-{name}"
    execute("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", name, "-f", key)
    return key


@functools.cache
def certificate(ip: str) -> Path:
    """A self-signed certificate. Its key is beside it, with the suffix .key."""
    file = sandbox.current().folder / f"{ip}.pem"
    execute("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=bmc",
            "-addext", f"subjectAltName=IP:{ip}", "-keyout", file.with_suffix(".key"), "-out", file)
    return file


def _mac(number: int) -> str:
    return f"02:77:00:00:00:{number:02x}"
