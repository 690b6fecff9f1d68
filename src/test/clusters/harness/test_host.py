"""Hosts and BMCs behave like real ones, and cannot reach the machine. No test tries to alter it: they read what is allowed."""
import os
import subprocess
import time
from pathlib import Path

from harness import REBOOTED_ONCE, Cluster, HarnessError, Power, Writer, power_off, sandbox, wait_for
from harness.bmc import RESET, SYSTEM
from harness.case import HarnessTest
from harness.kernel import Process

BOOT_ID = "cat /proc/sys/kernel/random/boot_id"


class NodeAndClient(Cluster):
    stack = "hosts"

    def install(self) -> None:
        self.add_node("ash")
        self.add_host("client")
        self.boot()


class HostTest(HarnessTest):
    def setUp(self) -> None:
        cluster = self.use(NodeAndClient)
        cluster.boot()
        self.node, self.client = cluster.node("ash"), cluster.hosts[1]
        self.since = time.time()


class Hardware(HostTest):
    def test_boots_without_a_failed_unit(self) -> None:
        self.assertEqual(self.node.run("systemctl is-system-running --wait || systemctl --failed"), "running\n")

    def test_a_reboot_keeps_the_disk_but_not_the_memory(self) -> None:
        boot_id = self.node.run(f"touch /root/kept /run/lost; {BOOT_ID}")

        self.node.reboot()

        self.assert_power([self.node], self.since, REBOOTED_ONCE)
        self.assertNotEqual(self.node.run(BOOT_ID), boot_id)
        self.assertEqual(self.node.attempt("ls /root/kept /run/lost").out, "/root/kept\n")

    def test_ipmi_switches_the_power(self) -> None:
        bmc = self.node.bmc
        power = f"ipmitool -I lanplus -C 3 -N 10 -H {bmc.address} -U {bmc.user} -P {bmc.password} chassis power"

        self.assertIn("is off", self.client.run(f"{power} off; {power} status"))
        self.assertEqual(self.node.processes("sshd"), set())
        self.assertIn("is on", self.client.run(f"{power} on; {power} status"))

        self.assert_power([self.node], self.since, [Power.CUT, Power.ON])

    def test_redfish_presses_the_power_button_only_with_the_password(self) -> None:
        bmc = self.node.bmc
        self.client.disk.copy(bmc.certificate, "/bmc.pem")
        curl = f"curl -s -w '%{{http_code}}' --cacert /bmc.pem https://{bmc.address}"
        press = f"""{curl}{RESET} -o /dev/null --json '{{"ResetType": "GracefulShutdown"}}'"""

        self.assertEqual(self.client.run(f"{press} -u admin:wrong"), "401")
        self.assertEqual(self.client.run(f"{press} -u admin:{bmc.password}"), "204")
        self.node.wait_until_off()

        self.assertIn('"PowerState": "Off"', self.client.run(f"{curl}{SYSTEM} -u admin:{bmc.password}"))
        self.assert_power([self.node], self.since, [Power.HALTED])

    def test_a_hung_host_answers_pings_and_an_unplugged_one_does_not(self) -> None:
        ping = "ping -c 1 -W 2 ash"

        self.node.set_hung(True)
        self.assertEqual(self.client.attempt(ping).code, 0)
        self.assertEqual(self.client.attempt("ssh-keyscan -T 2 ash").out, "")
        self.node.set_hung(False)

        self.node.cable.set_connected(False)
        self.assertEqual(self.client.attempt(ping).code, 1)
        self.node.cable.set_connected(True)

        wait_for("an answer of sshd", lambda: self.client.run("ssh-keyscan ash"))

    def test_a_command_that_timed_out_does_not_hold_up_the_shutdown(self) -> None:
        self.assertEqual(self.node.attempt("sleep infinity", timeout=2).code, 124)

        power_off(self.node)

        self.assertRaisesRegex(HarnessError, "ash is off", self.node.run, "true")


class Evidence(HostTest):
    def test_a_writer_shows_lost_writes_and_a_pause_that_still_lasts(self) -> None:
        writer, start = Writer(self.client), self.since - 1000
        self.client.disk.write(writer.log, f"{start + 1} 1\n{start + 2} 2\n{start + 600} failed\n{start + 601} 3")

        writer.assert_none_lost(lambda: [1, 2])
        self.assertRaisesRegex(AssertionError, "1 of 2 .* lost", writer.assert_none_lost, lambda: [1])
        writer.assert_no_pause(start, longer_than=2000)
        self.assertRaisesRegex(AssertionError, "stood still", writer.assert_no_pause, start, longer_than=900)


class Isolation(HostTest):
    def test_no_capability_for_the_clock_modules_or_devices(self) -> None:
        for way in "", "systemd-run --quiet --pipe":
            dump = self.node.run(f"{way} setpriv --dump | sed -n 's/^Capability bounding set: //p'")
            capabilities = set(dump.strip().split(","))

            self.assertIn("chown", capabilities)
            self.assertEqual(capabilities & {"sys_time", "sys_module", "sys_rawio", "sys_nice", "mknod", "syslog", "mac_admin"}, set())

    def test_no_kernel_setting_or_udev_trigger_is_writable(self) -> None:
        found = self.node.run("find /proc/sys* /sys /etc/hostname -path /sys/fs/cgroup -prune -o -type f -writable -print")

        self.assertEqual([path for path in found.split() if not path.startswith("/proc/sysvipc")], ["/etc/hostname"])

    def test_no_disk_watchdog_or_clock_device(self) -> None:
        devices = self.node.run(r"find /dev -type b,c -printf '%f\n'")

        self.assertEqual(sorted(devices.split()), ["full", "fuse", "null", "ptmx", "random", "tty", "urandom", "zero"])

    def test_no_file_system_of_the_machine(self) -> None:
        kinds = set(self.node.run("findmnt --noheadings --list --output FSTYPE").split())

        self.assertEqual(kinds - {"tmpfs", "ramfs", "mqueue"}, {"overlay", "proc", "sysfs", "devpts", "cgroup2"})

    def test_only_its_own_cgroup(self) -> None:
        own = sandbox.current().cgroup.child("ash").path

        self.assertEqual(int(self.node.run("stat --format %i /sys/fs/cgroup")), own.stat().st_ino)

    def test_no_route_out(self) -> None:
        for routes in self.node.run("ip route"), subprocess.getoutput("ip route"):
            self.assertEqual([route.split()[0] for route in routes.splitlines()], ["10.77.0.0/24"])

    def test_links_do_not_lead_off_the_disk(self) -> None:
        outside = sandbox.current().folder / "outside"
        outside.mkdir()

        for name, target in ("absolute", str(outside)), ("relative", "../../outside"):
            self.node.disk.link(f"/{name}", target)
            self.node.disk.write(f"/{name}/file", name)

            self.assertEqual(os.listdir(outside), [])
            self.assertEqual(self.node.run(f"cat /{name}/file"), name)

    def test_refuses_a_process_outside_the_hosts_namespaces(self) -> None:
        cgroup = sandbox.current().cgroup.child("ash")
        with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as stranger:
            Path(cgroup.path, "cgroup.procs").write_text(str(stranger.pid))

            self.assertRaisesRegex(HarnessError, "shares the namespaces", Process, stranger.pid, cgroup)

    def test_refuses_a_process_of_another_host(self) -> None:
        with self.assertRaisesRegex(HarnessError, "not on the host ash"):
            Process(self.client.systemd().pid, sandbox.current().cgroup.child("ash"))

    def test_neither_signals_nor_enters_the_heir_of_a_pid(self) -> None:
        systemd = self.node.systemd()
        self.node.cut_power()
        # This counter belongs to the sandbox's PID namespace. The client must not take the number.
        self.client.cut_power()
        Path("/proc/sys/kernel/ns_last_pid").write_text(str(systemd.pid - 1))

        with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as heir:
            self.assertEqual(heir.pid, systemd.pid)
            self.node.power_on()
            self.node.wait_until_up()

            self.assertRaises(ProcessLookupError, systemd.signal, 0)
            self.assertIn(b"nsenter: cannot open", subprocess.run([*systemd.entering(), "true"], capture_output=True).stderr)
