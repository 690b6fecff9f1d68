"""An administrator does what the manual says, on a Debian that has nothing of Quiesce yet."""
from harness import APPROVAL, Api, Cluster, ClusterTest, Host, Image, Quiesce, Run, expect, power_off, say
from harness.quiesce import JAVA, manual_commands

from . import release
from .cluster import flag, is_in_dpkg
from .judge import HostsTest

LINTIAN = Image("lintian", ("lintian",))
# The last release depends on the default Java, which is older than the one that today's needs.
BOTH_JAVAS = Image("both-javas", ("default-jre-headless", *JAVA.packages), suite=JAVA.suite)
JAR = "/usr/share/quiesce/quiesce.jar"
UPGRADE = "sudo apt install ./quiesce.deb"


def succeed(host: Host, script: str) -> str:
    """Runs commands beside the package, answers yes, and returns all output. A failure is the product's fault."""
    say(script.splitlines()[0])
    result = host.attempt(f"cd /tmp; exec 2>&1\n{script}", "y\n")
    assert result.code == 0, f"{script}: exit {result.code}\n{result.out}{result.err}"
    return result.out


def assert_logs_in(quiesce: Quiesce) -> None:
    quiesce.wait_until_ready()
    expect("readiness", lambda: Api(quiesce.host, "", "").request("GET", "/actuator/health/readiness").status == 200)
    assert quiesce.admin.request("GET", "/runs").status == 200, "the password of admin does not work"


class FreshDebian(Cluster):
    """A machine for the package, and one node for its inventory."""
    stack = "hosts"

    def __init__(self, image: Image) -> None:
        super().__init__()
        self.image = image

    def install(self) -> None:
        self.machine = self.add_host("debian")
        self.add_node("r1")
        self.boot()


class Package(ClusterTest):
    def prepare(self, image: Image) -> None:
        self.cluster = self.use(FreshDebian, image)
        self.spoil()
        self.host = self.cluster.machine
        self.host.disk.copy(self.fixtures.deb, "/tmp/quiesce.deb")

    def test_lintian(self) -> None:
        self.prepare(LINTIAN)

        self.assertEqual(succeed(self.host, "lintian --allow-root --fail-on none quiesce.deb").strip(), "")
        # Earlier releases have 0.1.0~ and the time of their build.
        succeed(self.host, "dpkg --compare-versions $(dpkg-deb -f quiesce.deb Version) gt 0.1.0")

    def test_life_cycle(self) -> None:
        self.prepare(JAVA)
        quiesce = Quiesce(self.host)
        backup, restore = manual_commands("server.md", "Backup")

        self.assertIn("Quiesce starts when /etc/quiesce/inventory.yml is there.", quiesce.follow_manual("apt install"))
        self.assert_inactive()
        self.assert_permissions()
        self.assert_contents()

        quiesce.manage(self.cluster)
        assert_logs_in(quiesce)
        journal = self.host.run("journalctl --sync; journalctl --unit quiesce")
        self.assertIn("/var/lib/quiesce/new-password", journal)
        self.assertNotIn(quiesce.admin.secret, journal)
        self.scan_host_keys()

        self.upgrade_to_a_higher_version()
        assert_logs_in(quiesce)
        self.assert_permissions()

        succeed(self.host, backup)
        self.assertEqual(succeed(self.host, "stat -c %a quiesce-backup.tar.gz"), "600\n")
        assert_logs_in(quiesce)

        self.purge()
        quiesce.follow_manual("apt install")
        succeed(self.host, restore)
        assert_logs_in(quiesce)

        power_off(self.host)
        self.cluster.boot()
        assert_logs_in(quiesce)

    def assert_inactive(self) -> None:
        self.assertEqual(self.host.attempt("systemctl is-active quiesce").out, "inactive\n")

    def assert_permissions(self) -> None:
        self.assertEqual(
            succeed(self.host, "stat -c '%n %U %G %a' /etc/quiesce /etc/quiesce/application.yml /var/lib/quiesce").splitlines(),
            ["/etc/quiesce root quiesce 750", "/etc/quiesce/application.yml root quiesce 640", "/var/lib/quiesce quiesce quiesce 750"])
        self.assertIn("Permission denied", self.host.attempt("sudo -u nobody cat /etc/quiesce/application.yml").err)

    def assert_contents(self) -> None:
        self.assertEqual(succeed(self.host, "systemd-analyze verify quiesce.service").strip(), "")
        self.assertRegex(succeed(self.host, "cd /; sudo -u nobody quiesce --version"), r"Quiesce \d")
        self.assertIn("-F _quiesce", succeed(self.host, ". /usr/share/bash-completion/completions/quiesce; complete -p quiesce"))
        succeed(self.host, f"java -Xshare:on -XX:SharedArchiveFile=/var/cache/quiesce/classes.jsa -jar {JAR} --version")
        succeed(self.host, "grep -q 'HeroDevs NES License' /usr/share/doc/quiesce/THIRD-PARTY-NOTICES.txt")
        succeed(self.host, "grep -q CycloneDX /usr/share/doc/quiesce/sbom.cdx.json")
        succeed(self.host, "test -s \"$(grep -o '/usr/share/.*' /etc/quiesce/application.yml)\"")

    def scan_host_keys(self) -> None:
        """The scan asks only on a terminal, which script provides."""
        known_hosts = "/var/lib/quiesce/.ssh/known_hosts"
        block, = (each for each in manual_commands("install.md", "Debian package") if "keyscan" in each)
        self.host.disk.write("/tmp/scan.sh", block)
        self.host.run(f"rm {known_hosts}")

        output = succeed(self.host, "echo yes | script --quiet --return --command 'runuser -u opsadm -- sh -e scan.sh' /dev/null")

        self.assertIn("Keys added: 1.", output)
        self.assertIn(self.cluster.known_hosts().split()[2], self.host.disk.read(known_hosts))

    def upgrade_to_a_higher_version(self) -> None:
        self.host.run("""
            echo '# edited' >>/etc/quiesce/application.yml
            cd /tmp
            dpkg-deb --raw-extract quiesce.deb newer
            sed -i 's/^Version: .*/&.1/' newer/DEBIAN/control
            dpkg-deb -Znone --build newer quiesce.deb
            """)
        self.assertNotIn("Quiesce starts when", succeed(self.host, UPGRADE))
        self.assertIn("# edited", self.host.disk.lines("/etc/quiesce/application.yml"))

    def purge(self) -> None:
        advice = succeed(self.host, "sudo apt purge quiesce")
        self.assertIn("stays in /var/lib/quiesce", advice)
        self.assertIn("To delete both for ever", advice)
        self.assert_inactive()
        succeed(self.host, "test -s /var/lib/quiesce/data/quiesce.mv.db")
        succeed(self.host, "test ! -e /etc/quiesce/application.yml")
        succeed(self.host, "test ! -e /var/cache/quiesce")
        succeed(self.host, "rm -r /var/lib/quiesce /etc/quiesce; deluser --system quiesce")


class Upgrade(HostsTest):
    def test_upgrade(self) -> None:
        """The last release has one finished run, and is patching the second host of a series."""
        self.spoil()
        host, second = self.cluster.add_host("debian", BOTH_JAVAS), self.nodes[1]
        self.cluster.boot()
        self.cluster.publish_update()
        quiesce = Quiesce(host)

        with flag(second, "hold-dpkg"):
            with self.must_pass():
                quiesce.install(release.package())
                quiesce.manage(self.cluster)
                finished = quiesce.start("hosts-shutdown", self.cluster)
                finished.follow(answers={APPROVAL: "reject"})
                before = evidence(finished)
                series = quiesce.start("hosts-rolling-reboot", self.cluster, patch=True)
                self.assertEqual(series.follow(until=lambda: is_in_dpkg(second)), "until")
            old_service = host.processes("java")
            host.disk.copy(self.fixtures.deb, "/tmp/quiesce.deb")
            succeed(host, UPGRADE)
            assert_logs_in(quiesce)
        # If the runbook of the last host has a new version, the approval of the series does not cover it.
        series.follow(answers={APPROVAL: "approve"})

        succeed(host, f"dpkg-deb --extract quiesce.deb new; cmp new{JAR} {JAR}")
        assert not old_service & host.processes("java"), "the old release is still running"
        self.assertEqual(evidence(finished), before)
        self.judge_reboots(self.nodes)
        self.judge_patch(self.nodes)
        for node in self.nodes:
            expect(f"the removal of the job directories on {node}", lambda: not node.job_directories())


def evidence(run: Run) -> object:
    """The outcome, commands and decisions of a run, without the wording that a release may change."""
    record = run.record()
    commands = [(each["node"], each["line"], each["sent"], each["exit"], each["out"]) for each in record["commands"]]
    decisions = [(each["at"], each["person"], each["choice"], each["comment"]) for each in record["run"]["decisions"]]
    assert commands and decisions, f"the record of {run.runbook} is empty"
    return run.detail()["run"]["outcome"], commands, decisions
