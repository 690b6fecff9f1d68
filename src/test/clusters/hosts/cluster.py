"""Some hosts with an application, and another with their load balancer, their apt repository and a writing client."""
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from harness import Cluster, Host, Image, Writer, wait_for, witness

FILES = Path(__file__).parent / "files"
LOCAL_SETTING = "maxclients 100"
HALT = "redis-cli shutdown save"
# as in docs/patching.md
HOOK = "! echo set server web/{{node}} state %s | socat - TCP:gate:9999 2>&1 | grep ."


class WebHosts(Cluster):
    stack = "hosts"
    image = Image("hosts", ("apt-utils", "haproxy", "redis-server", "socat"), after="systemctl disable haproxy redis-server")

    def __init__(self, count: int = 3) -> None:
        super().__init__()
        self._count = count

    def install(self) -> None:
        self.add_node("web-1")
        self.add_node("web-2", power="ipmi", sudo=True)
        self.add_node("web-3", power="redfish-session")
        for number in range(4, self._count + 1):
            self.add_node(f"web-{number}")
        self.gate = self.add_host("gate")
        self.writer = Writer(self.gate)
        self.version = 0
        self.settings = {
            "applications": [
                {"name": "ledger", "running": "systemctl is-active ledger", "halt": HALT, "start": "systemctl start ledger"}],
            "reboot": {"patch": "auto", "needed": "auto", "health": "redis-cli ping || exit 2",
                       "before": HOOK % "drain" + " && sleep 2", "after": HOOK % "ready"},
        }
        for node in self.nodes:
            witness.watch(node)
            node.disk.write("/etc/apt/sources.list", "deb [trusted=yes] http://gate ./\n")
            node.disk.write("/etc/apt/apt.conf.d/90patience", 'Acquire::http::Timeout "120";\n')
        self.gate.disk.copy(FILES, "/opt")
        servers = "".join(f"    server {node} {node}:6379\n" for node in self.nodes)
        self.gate.disk.write("/etc/haproxy/haproxy.cfg", (FILES / "haproxy.cfg").read_text() + servers)
        self.boot()
        self.gate.run("systemctl start haproxy")
        self.publish_update()
        self.start_mirror()
        for node in self.nodes:
            node.run(f"apt-get update; apt-get install --yes ledger; echo {LOCAL_SETTING} >>/etc/ledger.conf")
        self.gate.run(f"systemd-run -p StandardOutput=append:{self.writer.log} /opt/writer.py")
        wait_for("a write on each host", lambda: all(map(stored, self.nodes)))

    def start_mirror(self) -> None:
        self.gate.run("systemd-run --collect --unit mirror /opt/mirror.py")
        wait_for("the repository", lambda: self.gate.run("curl --fail http://gate/Packages"))

    def publish_update(self) -> None:
        """The new version changes the configuration file that the hosts have edited, so dpkg would like to ask."""
        self.version += 1
        self.gate.run(f"""
            sed -i 's/^Version: .*/Version: {self.version}/' /opt/ledger/DEBIAN/control
            echo '# version {self.version}' >>/opt/ledger/etc/ledger.conf
            cd /srv
            dpkg-deb --build /opt/ledger .
            apt-ftparchive packages . >Packages
            apt-ftparchive release . >/tmp/Release
            mv /tmp/Release .
            """)

    def is_patched(self, node: Host) -> bool:
        return node.run("dpkg-query --show -f '${db:Status-Status} ${Version}' ledger") == f"installed {self.version}"

    @contextmanager
    def out_of_service(self, node: Host) -> Iterator[None]:
        """Takes a host out as carefully as a run would."""
        hook = HOOK.replace("{{node}}", node.name)
        node.run(f"{hook % 'drain'} && sleep 2 && {HALT}")
        yield
        node.run(f"systemctl start ledger && {hook % 'ready'}")

    def drained(self) -> list[str]:
        """The hosts to which the load balancer sends nothing."""
        return self.gate.run("echo show servers state | socat -t 60 - TCP:gate:9999 | awk '$2 == \"web\" && $7 { print $4 }'").split()


def stored(node: Host) -> set[int]:
    return set(map(int, node.run("redis-cli lrange ledger 0 -1").split()))


def is_in_dpkg(node: Host) -> bool:
    return witness.events(node)[-1].text == "dpkg begins"


@contextmanager
def flag(node: Host, name: str) -> Iterator[None]:
    """Keeps a file in /run, such as those that the package's postinst looks for."""
    node.disk.write(f"/run/{name}", "")
    yield
    node.disk.path(f"/run/{name}").unlink(missing_ok=True)
