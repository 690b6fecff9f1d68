package io.quiesce.app.cli.inventory;

import io.quiesce.app.cli.inventory.HostVariables.NotPortableException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates arguments of {@code ssh} into the inventory's SSH settings. As in ssh(1), the first value counts. */
final class SshArguments {

    /** The options of OpenSSH 9.2 that take a value. */
    private static final String WITH_VALUE = "BbcDEeFIiJLlmOoPpQRSWw";

    private static final Pattern WORD = Pattern.compile("(?:[^\\s'\"]++|'[^']*+'|\"[^\"]*+\")++");
    private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");
    private static final Pattern OPTION = Pattern.compile("\\s*([A-Za-z0-9]+)[\\s=]+(.*)", Pattern.DOTALL);
    private static final Map<Character, String> KEYWORDS =
            Map.of('J', "ProxyJump", 'l', "User", 'p', "Port", 'i', "IdentityFile");

    /** These change nothing about who is reached, or how. */
    private static final Set<String> HARMLESS = Set.of(
            "-q", "-C", "-T", "controlmaster", "controlpersist", "controlpath", "compression", "loglevel", "batchmode");

    private final Map<String, Object> settings = new LinkedHashMap<>();
    private final List<String> dropped = new ArrayList<>();
    private final List<String> operands = new ArrayList<>();
    private final UnaryOperator<String> paths;
    private String forward = "";

    /**
     * @param paths rewrites a path for the inventory's folder
     * @throws NotPortableException if the arguments lead to the host in a way that Quiesce cannot follow
     */
    SshArguments(String arguments, UnaryOperator<String> paths) {
        this.paths = paths;
        Deque<String> words = words(arguments);
        while (!words.isEmpty()) {
            String word = words.remove();
            if (word.startsWith("-")) {
                readLetters(word, words);
            } else {
                operands.add(word);
            }
        }
    }

    /** Returns the settings under the keys that the inventory uses. */
    Map<String, Object> settings() {
        return settings;
    }

    /** The names of the options that have no counterpart. */
    List<String> dropped() {
        return dropped;
    }

    private static Deque<String> words(String line) {
        if (!WORD.matcher(line).replaceAll("").isBlank() || line.contains("\\")) {
            throw new NotPortableException("its SSH arguments have an open quote or a backslash");
        }
        Deque<String> words = new ArrayDeque<>();
        WORD.matcher(line)
                .results()
                .forEach(word -> words.add(QUOTED.matcher(word.group()).replaceAll("$1$2")));
        return words;
    }

    private void readLetters(String word, Deque<String> rest) {
        for (int i = 1; i < word.length(); i++) {
            char letter = word.charAt(i);
            if (WITH_VALUE.indexOf(letter) >= 0) {
                boolean attached = i + 1 < word.length();
                if (!attached && rest.isEmpty()) {
                    throw new NotPortableException("the SSH option -" + letter + " has no value");
                }
                read(letter, attached ? word.substring(i + 1) : rest.remove());
                return;
            }
            drop("-" + letter);
        }
    }

    private void read(char letter, String value) {
        Matcher option = OPTION.matcher(value);
        if (letter == 'o' && option.matches()) {
            read(option.group(1), option.group(2).strip());
        } else if (letter == 'F') {
            settings.putIfAbsent("config", isNoFile(value) ? "none" : paths.apply(value));
        } else if (letter == 'W') {
            forward = value;
        } else {
            read(KEYWORDS.getOrDefault(letter, "-" + letter), value);
        }
    }

    private void read(String keyword, String value) {
        switch (keyword.toLowerCase(Locale.ROOT)) {
            case "user" -> settings.putIfAbsent("user", value);
            case "port" -> settings.putIfAbsent("port", value);
            case "identityfile" -> settings.putIfAbsent("identity", paths.apply(value));
            case "connecttimeout" -> settings.putIfAbsent("connect-timeout", value + "s");
            case "proxyjump" -> settings.putIfAbsent("jump", value);
            case "proxycommand" -> settings.computeIfAbsent("jump", key -> jump(value));
            case "hostname" -> throw new NotPortableException("its SSH arguments set HostName");
            case "userknownhostsfile" -> {
                if (isNoFile(value) || value.contains(" ")) {
                    drop(keyword);
                } else {
                    settings.putIfAbsent("known-hosts", paths.apply(value));
                }
            }
            default -> drop(keyword);
        }
    }

    private static boolean isNoFile(String path) {
        return path.equals("/dev/null") || path.equals("none");
    }

    private void drop(String option) {
        if (!HARMLESS.contains(option.startsWith("-") ? option : option.toLowerCase(Locale.ROOT))) {
            dropped.add(option);
        }
    }

    /** Reads {@code ssh -W %h:%p bastion}, the older way to write ProxyJump. */
    private Object jump(String command) {
        if (command.equals("none")) {
            return command;
        }
        NotPortableException other =
                new NotPortableException("its ProxyCommand is not of the form 'ssh -W %h:%p HOST'");
        if (!command.startsWith("ssh ")) {
            throw other;
        }
        SshArguments hop = new SshArguments(command.substring("ssh ".length()), paths);
        if (!hop.forward.matches("\\[?%h]?:%p") || hop.operands.size() != 1 || hop.settings.containsKey("jump")) {
            throw other;
        }
        dropped.addAll(hop.dropped);
        Object config = hop.settings.remove("config");
        if (config != null && !config.equals(settings.computeIfAbsent("config", key -> config))) {
            throw new NotPortableException("its ProxyCommand has an ssh_config of its own");
        }
        hop.settings.remove("connect-timeout");
        String destination = hop.operands.get(0);
        if (hop.settings.isEmpty()) {
            return destination;
        }
        int at = destination.lastIndexOf('@');
        Map<String, Object> entry = new LinkedHashMap<>(Map.of("address", destination.substring(at + 1)));
        if (at > 0) {
            entry.put("user", destination.substring(0, at));
        }
        entry.putAll(hop.settings);
        return List.of(entry);
    }
}
