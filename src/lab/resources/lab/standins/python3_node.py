"""Makes this Python see a node instead of the machine: the node's files, its programs and its name, and no network.

It stops mistakes, not attacks. Where the kernel can, confinement.py enforces the same for programs and writes.
"""
import _thread
import builtins
import errno
import io
import os
import sys

import node_state
import paths

STANDINS = os.path.dirname(os.path.abspath(__file__))
LIBRARY = os.path.dirname(os.__file__)
PROGRAMS = node_state.NODE_DIR + "/bin"
PROGRAM_FOLDERS = ("/bin", "/sbin", "/usr/bin", "/usr/sbin", "/usr/local/bin", "/usr/local/sbin")
# Every process of a node needs these, even if a script passes an environment of its own.
KEPT = {name: value for name, value in os.environ.items() if name.startswith("LAB_") or name == "TMPDIR"}
ONE_PATH = "access chdir chmod chown listdir lstat mkdir mkfifo open readlink remove rmdir scandir stat statvfs truncate unlink utime".split()
TWO_PATHS = "link rename replace symlink".split()
REFUSED_EVENTS = ("ctypes.dlopen", "socket.bind", "socket.connect", "socket.sendto", "socket.sendmsg", "socket.getaddrinfo", "socket.gethostbyname", "socket.sethostname")


class LabModules:
    """Hides the lab's modules from the script, whose own files may have the same names. They are back inside `with`."""

    def __init__(self):
        self.names = {name[:-3] for name in os.listdir(STANDINS)}
        self.lock, self.user = _thread.RLock(), None
        self.path, self.modules = list(sys.path), {}

    def swap(self):
        present = {name: sys.modules.pop(name) for name in self.names if name in sys.modules}
        sys.modules.update(self.modules)
        self.modules = present
        self.path, sys.path[:] = list(sys.path), self.path

    def are_in_use(self):
        return self.user == _thread.get_ident()

    def __enter__(self):
        self.lock.acquire()
        self.user = _thread.get_ident()
        self.swap()

    def __exit__(self, *ignored):
        self.swap()
        self.user = None
        self.lock.release()


lab = LabModules()


def refused(what):
    return PermissionError(errno.EACCES, "refused on a simulated node", what)


def node_path(path):
    """Returns the path on the machine for a path that the script names."""
    if lab.are_in_use() or not isinstance(path, (str, bytes, os.PathLike)):
        return path
    text = os.fsdecode(path)
    if ".." not in text and (not text.startswith("/") or paths.is_inside(text, node_state.NODE_DIR) or paths.is_inside(text, LIBRARY)):
        return path
    if os.path.dirname(text) in PROGRAM_FOLDERS:
        return os.path.join(PROGRAMS, os.path.basename(text))
    try:
        with lab:
            return paths.locate(text)
    except paths.Outside:
        raise refused(text) from None
    except paths.Stale:
        raise OSError(errno.ENOTCONN, os.strerror(errno.ENOTCONN), text) from None


class InNodeTree:
    """A function whose first arguments are paths of the node. Unlike a plain function, it does not become a method in a class."""

    def __init__(self, call, count):
        self.call, self.count = call, count

    def __call__(self, *arguments, **named):
        for key in {"file", "path", "src", "dst"} & set(named):
            named[key] = node_path(named[key])
        return self.call(*map(node_path, arguments[:self.count]), *arguments[self.count:], **named)


def node_program(name):
    """Returns the file for a program: a name or a system path means the node's own program."""
    name = os.fsdecode(name)
    found = node_path(name) if "/" in name else os.path.join(PROGRAMS, name)
    if not os.path.exists(found):
        raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), name)
    return found


def node_environment(given):
    return {**{os.fsdecode(name): value for name, value in (os.environ if given is None else given).items()}, **KEPT, "PATH": PROGRAMS}


def redirect_programs():
    import subprocess

    start, execve = subprocess.Popen._execute_child, os.execve

    def execute_child(self, args, executable, preexec_fn, close_fds, pass_fds, cwd, env, startupinfo, creationflags, shell, *rest):
        first = args if isinstance(args, (str, bytes, os.PathLike)) else (args := list(args))[0]
        program = node_program(executable or ("sh" if shell else first))
        start(self, args, program, preexec_fn, close_fds, pass_fds, node_path(cwd), node_environment(env), startupinfo, creationflags, shell, *rest)

    def spawn_with(real):
        return lambda path, words, env, **named: real(node_program(path), words, node_environment(env), **named)

    def system(line):
        code = subprocess.call(line, shell=True)
        return -code if code < 0 else code << 8

    subprocess.Popen._execute_child = execute_child
    os.execve = spawn_with(execve)
    os.execv = lambda path, words: os.execve(path, words, None)
    os.posix_spawn = os.posix_spawnp = spawn_with(os.posix_spawn)
    os.system = system


def check_start(program, words):
    """Refuses a program outside the node, also where it is only an argument, as for `timeout` or `sh -c`."""
    if not paths.is_inside(os.path.abspath(os.fsdecode(program)), node_state.NODE_DIR):
        raise refused(program)
    line = " ".join(map(os.fsdecode, words[1:]))
    for word in line.translate(str.maketrans("'\";|&()`=<>", " " * 11)).split():
        if word.startswith("/") and not paths.is_inside(os.path.normpath(word), node_state.NODE_DIR):
            with lab:
                if os.path.isfile(word) and os.access(word, os.X_OK):
                    raise refused(word)


def audit(event, arguments):
    if event in ("subprocess.Popen", "os.exec", "os.posix_spawn"):
        check_start(arguments[0], arguments[1])
    elif event in REFUSED_EVENTS or event == "os.system" or (event in ("os.kill", "os.killpg") and abs(arguments[0]) == 1):
        raise refused(event)


def redirect_names():
    import _socket

    real = os.uname()
    name = node_state.host_name()
    _socket.gethostname = lambda: name
    _socket.gethostbyaddr = lambda address: (name, [], ["127.0.0.1"])
    os.uname = lambda: os.uname_result((real[0], name, *real[2:]))
    os.getuid = os.geteuid = lambda: 0


def enter(script_folder):
    """From now on, this process is a program of the node."""
    # The library has its own compiled files, and a script's folder is temporary.
    sys.pycache_prefix, sys.dont_write_bytecode = None, True
    sys.executable = PROGRAMS + "/python3"
    redirect_names()
    lab.path = [script_folder] + [each for each in sys.path if each != STANDINS]
    lab.swap()
    redirect_programs()
    builtins.open = io.open = InNodeTree(io.open, 1)
    for name in ONE_PATH + TWO_PATHS:
        setattr(os, name, InNodeTree(getattr(os, name), 1 if name in ONE_PATH else 2))
    sys.addaudithook(audit)
