"""Confines users' scripts with Landlock (Linux 5.13): they run only a node's programs, and write only in the lab's folder.

A script can set its own PATH or compute the path of a program, so no search of its text can protect the machine.
"""
import ctypes
import os
import sys

import seed

CREATE_RULESET, ADD_RULE, RESTRICT_SELF = 444, 445, 446
ASK_VERSION, PATH_BENEATH, NO_NEW_PRIVILEGES = 1, 1, 38
EXECUTE, WRITE_FILE = 1, 2
# The rights to create and remove each kind of file, and those that later versions add: moving and truncating.
CHANGE_FOLDER, REFER, TRUNCATE = 0x1FF0, 1 << 13, 1 << 14
DEVICES = ("/dev/null", "/dev/zero", "/dev/full")


class Rule(ctypes.Structure):
    _pack_ = 1
    _layout_ = "ms"
    _fields_ = (("allowed", ctypes.c_uint64), ("descriptor", ctypes.c_int32))


def machine_programs():
    """Returns the machine's programs that a node's programs are made of, with Python and the dynamic loaders."""
    found = [seed.real_program(name) for name in seed.OWN + seed.MAPPED + seed.WRAPPED]
    for folder in filter(os.path.isdir, ("/lib", "/lib64")):
        found += [os.path.join(folder, name) for name in os.listdir(folder) if name.startswith("ld-")]
    with open("/proc/self/maps", encoding="utf-8", errors="replace") as maps:
        found += [line.split(None, 5)[5].strip() for line in maps if "/ld-" in line]
    return [path for path in found + [sys.executable] if path and os.path.isfile(path)]


def confine_this_thread(lab_directory):
    """Confines the calling thread and all that it starts, for good. Returns False if the kernel cannot."""
    if sys.platform != "linux":
        return False
    libc = ctypes.CDLL(None, use_errno=True)
    version = libc.syscall(CREATE_RULESET, None, ctypes.c_size_t(0), ASK_VERSION)
    if version < 1:
        return False
    handled = EXECUTE | WRITE_FILE | CHANGE_FOLDER | (REFER if version >= 2 else 0) | (TRUNCATE if version >= 3 else 0)
    rules = checked(libc.syscall(CREATE_RULESET, ctypes.byref(ctypes.c_uint64(handled)), ctypes.c_size_t(8), 0))
    allowed = [(lab_directory, handled)] + [(path, EXECUTE) for path in machine_programs()]
    allowed += [(path, handled & (WRITE_FILE | TRUNCATE)) for path in DEVICES if os.path.exists(path)]
    for path, rights in allowed:
        descriptor = os.open(path, os.O_PATH)
        checked(libc.syscall(ADD_RULE, rules, PATH_BENEATH, ctypes.byref(Rule(rights, descriptor)), 0))
        os.close(descriptor)
    checked(libc.prctl(NO_NEW_PRIVILEGES, *map(ctypes.c_ulong, (1, 0, 0, 0))))
    checked(libc.syscall(RESTRICT_SELF, rules, 0))
    os.close(rules)
    return True


def checked(result):
    if result < 0:
        raise OSError(ctypes.get_errno(), "cannot confine scripts: " + os.strerror(ctypes.get_errno()))
    return result
