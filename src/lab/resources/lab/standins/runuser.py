"""runuser and su: runs a command under another user's name, with the rights of the login user."""
import sudo
from exits import fail


def main(program, arguments):
    rest = [each for each in arguments if each not in ("-", "-l", "--login")]
    if program == "runuser" and rest[:1] == ["-u"] and len(rest) > 2:
        return sudo.main(program, rest)
    if len(rest) == 3 and rest[1] == "-c":
        return sudo.main(program, ["-u", rest[0], "--", "sh", "-c", rest[2]])
    return fail("%s: the lab knows only 'su USER -c COMMAND' and 'runuser -u USER -- COMMAND'\n" % program)
