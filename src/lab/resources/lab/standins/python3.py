"""python3: runs the scripts with which runbooks parse the output of other programs.

It has the modules that need nothing of the machine. The others are refused, and files lie in the node's own tree.
"""
import builtins
import sys

import paths
import python27
from exits import fail

VERSION = "Python 3.11.2"
MODULES = "base64 collections datetime functools itertools json math operator re statistics string sys textwrap time".split()


def node_import(name, globals=None, locals=None, fromlist=(), level=0):
    if name.partition(".")[0] not in MODULES:
        raise ImportError("%s: refused on a pretended node, which has only %s" % (name, ", ".join(MODULES)))
    return builtins.__import__(name, globals, locals, fromlist, level)


def node_open(file, *arguments, **named):
    return open(python27.mapped_file(file), *arguments, **named)


def print_traceback(kind, value, trace):
    """Prints the traceback without the lab's frames."""
    import traceback

    while trace is not None and trace.tb_frame.f_code.co_filename == __file__:
        trace = trace.tb_next
    traceback.print_exception(kind, value, trace)


def main(program, arguments):
    if arguments[:1] in (["-V"], ["--version"]):
        print(VERSION)
        return 0
    while arguments and arguments[0] in ("-u", "-s", "-S", "-E", "-I", "-B"):
        arguments = arguments[1:]
    try:
        text, name, sys.argv = python27.read_script(arguments)
    except (OSError, paths.Outside):
        return fail("python3: can't open file '%s': [Errno 2] No such file or directory\n" % arguments[0], 2)
    names = dict(vars(builtins), open=node_open, __import__=node_import)
    try:
        exec(compile(text, name, "exec", dont_inherit=True), {"__name__": "__main__", "__builtins__": names})
    except SystemExit as left:
        if left.code is None or isinstance(left.code, int):
            return (left.code or 0) & 0xFF
        return fail("%s\n" % (left.code,))
    except BaseException:
        sys.stdout.flush()
        print_traceback(*sys.exc_info())
        return 1
    return 0
