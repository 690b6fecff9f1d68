package io.quiesce.runbooks.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes command lines that certainly change something on a node. An unknown command may be a read. */
final class ShellWords {

    /** Programs that always count as acting. */
    private static final Set<String> ACT = Set.of(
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

    /** Programs that act when given one of these arguments. */
    private static final Map<String, Set<String>> ACT_WITH = Map.of(
            "systemctl", Set.of("start", "stop", "restart", "poweroff", "reboot", "halt", "kill", "disable", "mask"),
            "service", Set.of("start", "stop", "restart"),
            "virsh", Set.of("start", "shutdown", "destroy", "reboot", "undefine"),
            "init", Set.of("0", "1", "6"),
            "hagrp", Set.of("-online", "-offline", "-switch"),
            "hares", Set.of("-online", "-offline"),
            "vxclustadm", Set.of("startnode", "stopnode", "abortnode", "setmaster"),
            "vxdg", Set.of("import", "deport", "destroy"));

    /** Wrappers and shell keywords that may precede the program's name. */
    private static final Set<String> BEFORE = Set.of("sudo", "nohup", "exec", "time", "env", "then", "do", "else");

    /** Options with which a wrapper still runs the program. {@code sudo -l} does not. */
    private static final Pattern OPTION =
            Pattern.compile("-[nEHSbis]+|--(non-interactive|preserve-env|login|(user|group)=.+)?");

    /** Such options whose value is the next word. */
    private static final Pattern OPTION_WITH_VALUE = Pattern.compile("-[nEHSbis]*[ug]|--user|--group");

    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|([;&|()\\n])|([^\\s;&|()\"']+)");

    private ShellWords() {}

    /** Returns the first program in the line that is known to act; empty if there is none. */
    static Optional<String> act(String line) {
        List<String> command = new ArrayList<>();
        Matcher word = WORD.matcher(line.replace("\\\n", ""));
        // the lines of a here-document are data
        boolean mayBeData = false;
        while (word.find()) {
            if (mayBeData && word.group().equals("\n")) {
                continue;
            }
            if (word.group(3) == null) {
                mayBeData |= word.group(4) != null && word.group().contains("<<");
                command.add(word.group().replaceAll("^[\"']|[\"']$", ""));
                continue;
            }
            Optional<String> act = actOf(command);
            if (act.isPresent()) {
                return act;
            }
            command.clear();
        }
        return actOf(command);
    }

    private static List<String> fromProgram(List<String> words) {
        int place = 0;
        while (place < words.size()) {
            String word = words.get(place);
            if (OPTION_WITH_VALUE.matcher(word).matches()) {
                place += 2;
            } else if (BEFORE.contains(word)
                    || word.matches("\\w+=.*")
                    || OPTION.matcher(word).matches()) {
                place++;
            } else {
                return words.subList(place, words.size());
            }
        }
        return List.of();
    }

    private static Optional<String> actOf(List<String> words) {
        List<String> command = fromProgram(words);
        if (command.isEmpty()) {
            return Optional.empty();
        }
        String program = command.get(0).replaceFirst(".*/", "");
        if (Set.of("sh", "bash").contains(program)
                && command.size() > 2
                && command.get(1).equals("-c")) {
            return act(command.get(2));
        }
        Set<String> verbs = ACT_WITH.getOrDefault(program, Set.of());
        return ACT.contains(program) || command.stream().skip(1).anyMatch(verbs::contains)
                ? Optional.of(program)
                : Optional.empty();
    }
}
