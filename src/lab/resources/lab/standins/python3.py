"""python3: runs a script with the whole standard library, in the node's file tree and with the node's programs."""
import os
import sys
import types

import paths
import python3_node
from exits import fail

VERSION = "Python 3.11.2"


def print_traceback(kind, value, trace):
    """Prints the traceback without the lab's first frames."""
    import traceback

    while trace is not None and trace.tb_frame.f_code.co_filename == __file__:
        trace = trace.tb_next
    traceback.print_exception(kind, value, trace)


def read_script(arguments):
    """Returns the script's text, its name, its arguments and the folder from which it imports."""
    if arguments[:1] == ["-c"] and len(arguments) > 1:
        return arguments[1], "<string>", ["-c"] + arguments[2:], ""
    if not arguments or arguments[0] == "-":
        return sys.stdin.buffer.read(), "<stdin>", arguments or [""], ""
    real = os.path.abspath(paths.locate(arguments[0]))
    with open(real, "rb") as file:
        return file.read(), real, arguments, os.path.dirname(os.path.realpath(real))


def main(program, arguments):
    if arguments[:1] in (["-V"], ["--version"]):
        print(VERSION)
        return 0
    while arguments and len(arguments[0]) > 1 and arguments[0][0] == "-" and set(arguments[0][1:]) <= set("usSEIB"):
        if "u" in arguments[0]:
            sys.stdout.reconfigure(line_buffering=True)
        arguments = arguments[1:]
    try:
        text, name, sys.argv, folder = read_script(arguments)
    except (OSError, paths.Outside):
        return fail("python3: can't open file '%s': [Errno 2] No such file or directory\n" % arguments[0], 2)
    python3_node.enter(folder)
    code = run(text, name)
    if "threading" in sys.modules:
        sys.modules["threading"]._shutdown()
    if "atexit" in sys.modules:
        sys.modules["atexit"]._run_exitfuncs()
    return code


def run(text, name):
    script = sys.modules["__main__"] = types.ModuleType("__main__")
    vars(script).update({"__file__": name, "exit": sys.exit, "quit": sys.exit})
    try:
        exec(compile(text, name, "exec", dont_inherit=True), vars(script))
    except SystemExit as left:
        if left.code is None or isinstance(left.code, int):
            return (left.code or 0) & 0xFF
        return fail("%s\n" % (left.code,))
    except BaseException:
        sys.stdout.flush()
        print_traceback(*sys.exc_info())
        return 1
    return 0
