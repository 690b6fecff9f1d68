package io.quiesce.runbooks.rules;

import static java.util.Map.entry;

import io.quiesce.core.command.ShellLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognizes command lines that certainly change something on a node. It is a second line of defence behind the
 * editor's own answer, and knows only common programs: an unknown command may change something too.
 */
final class ShellWords {

    /** Programs that always count as a change. */
    private static final Set<String> ALWAYS = Set.of(
            "poweroff",
            "reboot",
            "halt",
            "shutdown",
            "telinit",
            "kill",
            "pkill",
            "killall",
            "rm",
            "rmdir",
            "umount",
            "hastop");

    private static final Set<String> SIGNALLING = Set.of("kill", "pkill", "killall");

    private static final String START_OR_STOP = "start|stop|restart|reload";
    private static final String CONTAINERS = "^(container )?(start|stop|restart|kill|rm|pause|unpause)";

    /** Programs that change something if their arguments hold these words. */
    private static final Map<String, Pattern> WITH_WORDS = Map.ofEntries(
            verbs("systemctl", START_OR_STOP + "|try-restart|poweroff|reboot|halt|kill|isolate|(en|dis)able|(un)?mask"),
            verbs("service", START_OR_STOP),
            verbs("pg_ctl", START_OR_STOP + "|promote"),
            verbs("pg_ctlcluster", START_OR_STOP + "|promote"),
            verbs("virsh", "start|shutdown|destroy|reboot|undefine"),
            verbs("docker", CONTAINERS),
            verbs("podman", CONTAINERS),
            verbs("init", "0|1|6"),
            verbs(
                    "ceph",
                    "osd ((un)?set(-group)?|(add|rm)-no\\w+|out|in|down|rm|purge|destroy|(un)?pause|reweight)"
                            + "|osd pool (set|create|delete|rm)|(mgr|mds|fs) fail|fs (set|rm)|config (set|rm)"
                            + "|orch (daemon )?(start|stop|restart|rm)|maintenance (enter|exit)"),
            verbs("hagrp", "-online|-offline|-switch"),
            verbs("hares", "-online|-offline"),
            verbs("vxclustadm", "startnode|stopnode|abortnode|setmaster"),
            verbs("vxdg", "import|deport|destroy"));

    private ShellWords() {}

    private static Map.Entry<String, Pattern> verbs(String program, String words) {
        return entry(program, Pattern.compile("(?<!\\S)(" + words + ")(?!\\S)"));
    }

    /** Returns the first program in the line that is known to change something; empty if there is none. */
    static Optional<String> findChangingProgram(String line) {
        try {
            return ShellLine.of(line).commands().stream()
                    .filter(ShellWords::changesSomething)
                    .map(command -> command.get(0))
                    .findFirst();
        } catch (IllegalArgumentException tooDeep) {
            // the step's own check refuses such a line
            return Optional.empty();
        }
    }

    private static boolean changesSomething(List<String> command) {
        String program = command.get(0);
        String arguments = String.join(" ", command.subList(1, command.size()));
        boolean onlyProbes = SIGNALLING.contains(program) && arguments.matches("(?s)-(0|s 0|l)( .*)?");
        Pattern verbs = WITH_WORDS.get(program);
        return (ALWAYS.contains(program) && !onlyProbes)
                || (verbs != null && verbs.matcher(arguments).find());
    }
}
