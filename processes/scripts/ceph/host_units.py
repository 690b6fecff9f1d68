# All that systemd knows of Ceph on this host: the daemons, the gateways, and the targets that group them.
# uses: plugin.py units.py
import re
from typing import List, NamedTuple

import units
from plugin import run

# The runbooks neither stop nor start gateways, unless they are listed as applications.
GATEWAY = re.compile(r"ceph-(?:radosgw@(?:rgw\.)?|[0-9a-f-]{36}@(rgw|nfs|iscsi|nvmeof)\.)(.+)\.service")


class HostUnits(NamedTuple):
    daemons: List[units.Unit]
    disabled: List[str]
    enabled_until_reboot: List[str]

    def is_held(self, unit: units.Unit) -> bool:
        """Tells whether its ceph-FSID.target is disabled, as in cephadm's maintenance mode."""
        return bool(unit.fsid()) and unit.target() in self.disabled


def parse(text: str) -> HostUnits:
    found = HostUnits(units.parse(text), [], [])
    for block in filter(str.strip, text.split("\n\n")):
        fields = {key: value for key, _, value in (line.partition("=") for line in block.splitlines())}
        gateway = GATEWAY.fullmatch(fields["Id"])
        if gateway:
            kind = gateway.group(1) or "rgw"
            found.daemons.append(units.Unit(fields["Id"], kind, f"{kind}.{gateway.group(2)}", fields["ActiveState"],
                                            fields["UnitFileState"].startswith("enabled")))
        elif fields["UnitFileState"] == "disabled":
            found.disabled.append(fields["Id"])
        elif fields["UnitFileState"] == "enabled-runtime":
            found.enabled_until_reboot.append(fields["Id"])
    return found


def read() -> HostUnits:
    shown = run(["systemctl", "show", "--all", "--property=Id,ActiveState,UnitFileState",
                 "ceph*@*.service", "ceph-*.target"], 60)
    return parse(shown.text("systemctl show"))
