# Keeps Pacemaker from starting at the boot after a shutdown. The first nodes to form a quorum would fence the slower ones.
# uses: script.py
from script import call, run

# This file says that Quiesce has disabled the unit, so that an operator's own choice stays.
MARK = "/var/lib/pacemaker/quiesce-disabled"


def disable() -> bool:
    """Returns whether the unit was enabled."""
    if call("systemctl", "is-enabled", "pacemaker").stdout.strip() != "enabled":
        return False
    run("touch", MARK)
    run("systemctl", "disable", "pacemaker")
    return True


def restore() -> bool:
    """Returns whether Quiesce had disabled the unit."""
    if call("test", "-e", MARK).returncode:
        return False
    run("systemctl", "enable", "pacemaker")
    run("rm", MARK)
    return True
