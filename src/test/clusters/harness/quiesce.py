"""The product as users get it: the Debian package on a host of its own, set up by the commands of the manual."""
import json
import re
import secrets
from collections.abc import Mapping
from datetime import date, timedelta
from pathlib import Path
from typing import Any

from .api import Api, Run
from .bmc import Bmc
from .cluster import QUIESCE_HOME, Cluster
from .errors import HarnessError, expect
from .host import Host
from .image import Image
from .machine import REPOSITORY, say

JAVA = Image("java", ("openjdk-25-jre-headless",), suite="trixie")
INVENTORY = "/etc/quiesce/inventory.yml"
RUNBOOKS = "/etc/quiesce/runbooks"


def manual_commands(page: str, section: str) -> list[str]:
    """The sh blocks below a heading of a page in docs."""
    text = (REPOSITORY / "docs" / page).read_text()
    body = re.search(rf"^#+ {re.escape(section)}\n(.*?)(?=^##|\Z)", text, re.MULTILINE | re.DOTALL)
    if not body:
        raise HarnessError(f"docs/{page} has no section {section}")
    return re.findall(r"^```sh\n(.*?)^```", body[1], re.MULTILINE | re.DOTALL)


class Quiesce:
    """Quiesce on a running host. Call `install`, and then `manage`, which starts it and provides the logins."""
    admin: Api
    operator: Api

    def __init__(self, host: Host) -> None:
        self.host = host
        self.runs: list[Run] = []
        self._inventory = ""
        self._settings: Mapping[str, object] = {}

    def follow_manual(self, words: str) -> str:
        """Runs the block of the installation guide that has these words, as a user with sudo who answers yes."""
        blocks = [block for block in manual_commands("install.md", "Debian package") if words in block]
        if len(blocks) != 1:
            raise HarnessError(f"the installation guide has {len(blocks)} blocks with '{words}', but one is expected")
        self.host.disk.write("/tmp/manual.sh", blocks[0])
        result = self.host.attempt("cd /tmp; SUDO_EDITOR='cp /tmp/inventory.yml' runuser -u opsadm -- sh -e manual.sh", "y\n")
        assert result.code == 0, f"the manual's commands fail:\n{blocks[0]}{result.out}{result.err}"
        return result.out

    def install(self, deb: Path) -> None:
        if not deb.is_file():
            raise HarnessError(f"missing: {deb}; build it with mvn -Pdeb package -DskipTests")
        say(f"installing {deb}")
        self.host.disk.copy(deb, "/tmp/quiesce.deb")
        self.follow_manual("apt install")

    def manage(self, cluster: Cluster, settings: Mapping[str, object] = {}) -> None:
        """Makes this the only cluster of the inventory. Other settings, or a changed entry of it, cost a restart."""
        self._exchange_keys(cluster)
        if cluster.runbooks and RUNBOOKS not in self._settings.values():
            self.host.disk.copy(cluster.runbooks, RUNBOOKS)
        if cluster.runbooks:
            settings = {**settings, "quiesce.runbooks": RUNBOOKS}
        inventory = json.dumps({"quiesce": {"clusters": [cluster.inventory()]}}, indent=2)
        # The API shows when a new cluster is in force, but not when a change of a known one is.
        restart = settings != self._settings or (inventory != self._inventory and json.dumps(cluster.name) in self._inventory)
        if settings != self._settings:
            self._write_settings(settings)
        if not self._inventory:
            self._start_first(inventory)
        elif restart or inventory != self._inventory:
            self.host.disk.write(INVENTORY, inventory)
            if restart:
                self.restart()
        self._inventory = inventory
        path = f"clusters/{cluster.name}/runbooks"
        expect(f"the runbooks of {cluster.name}", lambda: f'"{cluster.stack}-' in self._answer_to(path), timeout=180)

    def _answer_to(self, path: str) -> str:
        response = self.operator.request("GET", path)
        return response.text if response.status == 200 else ""

    def _exchange_keys(self, cluster: Cluster) -> None:
        disk = self.host.disk
        disk.write(f"{QUIESCE_HOME}/.ssh/known_hosts", cluster.known_hosts(), owner="quiesce")
        disk.write(f"{QUIESCE_HOME}/bmc-password", Bmc.password, 0o600, "quiesce")
        for node in cluster.nodes:
            node.authorize(disk.read(f"{QUIESCE_HOME}/.ssh/id_ed25519.pub"))
            disk.copy(node.bmc.certificate, f"{QUIESCE_HOME}/{node.bmc.certificate.name}")

    def _write_settings(self, settings: Mapping[str, object]) -> None:
        file, separator = self.host.disk.path("/etc/quiesce/application.yml"), "\n---\n"
        file.write_text(f"{file.read_text().partition(separator)[0]}{separator}{json.dumps(settings)}\n")
        self._settings = dict(settings)

    def _start_first(self, inventory: str) -> None:
        say("starting Quiesce")
        self.host.disk.write("/tmp/inventory.yml", inventory)
        self.follow_manual("sudoedit")
        self.follow_manual("systemctl start")
        self.wait_until_ready()
        expect("the first password", self.host.disk.path(f"{QUIESCE_HOME}/new-password").exists)
        password = re.search(r"^\s*password\s+(\S+)$", self.follow_manual("new-password"), re.MULTILINE)
        assert password, "the file new-password holds no password"
        self.admin = Api(self.host, "admin", password[1])
        self.operator = self.add_user("olga", "operator")

    def wait_until_ready(self) -> None:
        def answers() -> bool:
            assert self.host.attempt("systemctl is-active quiesce").code == 0, \
                "the service does not run:\n" + self.host.run("journalctl --unit quiesce --lines 30 --output cat")
            return Api(self.host, "", "").request("GET", "clusters").status == 401
        expect("an answer of Quiesce", answers, every=2)

    def restart(self) -> None:
        say("restarting Quiesce")
        self.host.run("systemctl restart quiesce")
        self.wait_until_ready()

    def erase(self) -> None:
        """Stops the service and deletes its data, so that the next `manage` is a first start."""
        self.host.run(f"systemctl stop quiesce; rm -rf {QUIESCE_HOME}/*")
        self._inventory = ""

    def add_person(self, name: str, *groups: str) -> Api:
        """Creates a user, and returns its access with a password, which an approval in advance needs."""
        password = secrets.token_urlsafe()
        profile = {"id": name, "firstName": name, "lastName": "", "email": ""}
        self.admin.post("/engine-rest/user/create", {"profile": profile, "credentials": {"password": password}})
        for group in groups:
            self.admin.call("PUT", f"/engine-rest/group/{group}/members/{name}")
        return Api(self.host, name, password)

    def add_user(self, name: str, *groups: str) -> Api:
        """Creates a user, and returns its access with a token."""
        token = self.add_person(name, *groups).post("tokens", {"name": "tests", "until": str(date.today() + timedelta(days=7))})
        return Api(self.host, name, token["secret"])

    def start(self, runbook: str, cluster: Cluster, plan_only: bool = False, **variables: Any) -> Run:
        request = {"runbook": runbook, "cluster": cluster.name, "planOnly": plan_only,
                   "variables": {"reason": "cluster test", **variables}}

        response = self.operator.request("POST", "runs", request)
        assert 200 <= response.status < 300, f"{runbook} does not start: {response}"
        return self.adopt(json.loads(response.text)["id"])

    def adopt(self, run_id: str) -> Run:
        """A run that something else has started, such as a power failure."""
        self.runs.append(Run(self.operator, run_id))
        return self.runs[-1]
