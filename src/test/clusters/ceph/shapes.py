"""The two ways in which Ceph is installed on a host."""
from pathlib import Path

from harness import Host

FILES = Path(__file__).parent / "files"
FSID = "3f4dca0b-00de-4bfe-beef-4090c130fb4a"

CEPHADM_TARGET = """[Unit]
PartOf=ceph.target
Before=ceph.target
[Install]
WantedBy=multi-user.target ceph.target
"""
CEPHADM_SERVICE = f"""[Unit]
PartOf=ceph-{FSID}.target
Before=ceph-{FSID}.target
StartLimitIntervalSec=30min
StartLimitBurst=5
[Service]
ExecStartPre=install -d -o ceph -g ceph /run/ceph
ExecStart=/bin/sh -c 'exec ceph-$${{0%%%%.*}} -n $$0 -f -c /var/lib/ceph/config --setuser ceph --setgroup ceph' %i
Restart=on-failure
RestartSec=10s
TimeoutStopSec=120
[Install]
WantedBy=ceph-{FSID}.target
"""


class Shape:
    """Debian's packages: each host has `ceph` and the admin key."""
    domain = ""
    name_suffix = ""

    def unit(self, kind: str, name: object) -> str:
        return f"ceph-{kind}@{name}.service"

    def prepare(self, host: Host) -> None:
        host.run("systemctl enable --now ceph.target ceph-{mon,mgr,osd,mds}.target")

    def finish(self, host: Host, is_admin: bool) -> None:
        """Removes what only the installation needed."""


class CephadmShape(Shape):
    """cephadm's units and names, without containers or orchestrator. No host has `ceph`, and one has `cephadm` and the key."""
    domain = ".lab.example"
    name_suffix = ".jbgkfb"

    def unit(self, kind: str, name: object) -> str:
        return f"ceph-{FSID}@{kind}.{name}.service"

    def prepare(self, host: Host) -> None:
        host.run("""systemctl stop 'ceph*'
                    rm -rf /{lib,etc}/systemd/system/{,*.wants/}ceph-*
                    cp /etc/ceph/ceph.conf /var/lib/ceph/config""")
        host.add_unit(f"ceph-{FSID}.target", CEPHADM_TARGET, wanted_by=None)
        host.add_unit(f"ceph-{FSID}@.service", CEPHADM_SERVICE, wanted_by=None)
        host.run(f"systemctl enable --now ceph.target ceph-{FSID}.target")

    def finish(self, host: Host, is_admin: bool) -> None:
        host.run("mkdir /opt/container; mv /usr/bin/{ceph,rados,rbd} /opt/container")
        if is_admin:
            host.disk.copy(FILES / "cephadm.sh", "/usr/sbin/cephadm")
        else:
            host.run("rm -r /etc/ceph")
