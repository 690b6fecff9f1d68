"""rpm -qa with the one format that Quiesce asks for: the packages of a Veritas node."""
from typing import List

from exits import fail

FORMAT = "%{NAME} %{VERSION}-%{RELEASE}\\n"
PACKAGES = {"VRTSvxvm": "8.0.2.0000-RHEL8", "VRTSvxfs": "8.0.2.0000-RHEL8", "bash": "4.4.20-4.el8"}


def main(program: str, arguments: List[str]) -> int:
    if arguments != ["-qa", "--qf", FORMAT]:
        return fail("rpm: only -qa --qf '%s' is pretended\n" % FORMAT)
    for name, version in PACKAGES.items():
        print(name, version)
    return 0
