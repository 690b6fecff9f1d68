package io.quiesce.inventory.sshconfig;

import io.quiesce.core.basics.Wildcards;
import io.quiesce.inventory.Address;
import io.quiesce.inventory.SshOptions.AlgorithmKind;
import io.quiesce.inventory.SshOptions.LoginKeys;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a configuration says about one host. Asking for a setting reports its faults. Empty means not set. */
public final class HostConfig {

    /** An empty file, which stands for the value {@code none}. */
    private static final Path NO_FILE = Path.of("/dev/null");

    private static final Pattern TOKEN = Pattern.compile("%(.?)|\\$\\{([^}]*)}");
    private static final Pattern TIME = Pattern.compile("([0-9]{1,5})([smh]?)");
    private static final int SSH_PORT = 22;

    private final String alias;
    private final Optional<String> givenUser;
    private final Optional<Integer> givenPort;
    private final Path folder;
    private final LocalUser local;
    private final ConfigFaults faults;
    private final Map<String, ConfigLine> first = new HashMap<>();
    private final List<ConfigLine> all = new ArrayList<>();

    HostConfig(
            String alias,
            Optional<String> givenUser,
            Optional<Integer> givenPort,
            Path folder,
            LocalUser local,
            ConfigFaults faults) {
        this.alias = alias;
        this.givenUser = givenUser;
        this.givenPort = givenPort;
        this.folder = folder;
        this.local = local;
        this.faults = faults;
    }

    /** The first value of a setting wins, so a later line is never refused. */
    void add(ConfigLine line) {
        all.add(line);
        if (first.putIfAbsent(Keywords.setting(line), line) == null) {
            boolean mayBeUnknown = line("ignoreunknown")
                    .map(list -> List.of(list.value().toLowerCase(Locale.ROOT).split(",")))
                    .filter(patterns -> Wildcards.match(patterns, line.key()))
                    .isPresent();
            Keywords.refusal(line, mayBeUnknown).ifPresent(expected -> faults.keyword(line, expected));
        }
    }

    public String hostName() {
        String name = read(
                        "hostname",
                        "a host name or an IP address",
                        line -> Optional.of(expand(line, line.value(), Map.of("h", alias)))
                                .filter(text -> Address.canonical(text).isPresent()))
                .orElse(alias);
        return name.contains(":") ? name : name.toLowerCase(Locale.ROOT);
    }

    public String user() {
        return givenUser.or(() -> line("user").map(ConfigLine::value)).orElse(local.name());
    }

    public int port() {
        return givenPort
                .or(() -> read(
                        "port",
                        "a whole number from 1 to 65535",
                        line -> Optional.of(line.value())
                                .filter(text -> text.matches("[0-9]{1,5}"))
                                .map(Integer::parseInt)
                                .filter(port -> port >= 1 && port <= 65_535)))
                .orElse(SSH_PORT);
    }

    public Optional<String> hostKeyAlias() {
        return read(
                "hostkeyalias",
                "a name without spaces, commas or wildcards",
                line -> Optional.of(line.value())
                        .filter(name -> name.matches("[\\w\\[][\\w.:@%\\[\\]/+-]*"))
                        .map(name -> name.toLowerCase(Locale.ROOT)));
    }

    /** The list is empty for {@code IdentityFile none}. */
    public Optional<List<Path>> identities() {
        return line("identityfile").map(any -> files("identityfile"));
    }

    public List<Path> certificates() {
        return files("certificatefile");
    }

    public boolean identitiesOnly() {
        return read(
                        "identitiesonly",
                        "yes or no",
                        line -> Optional.of(line.is("yes") || line.is("true"))
                                .filter(yes -> yes || line.is("no") || line.is("false")))
                .orElse(false);
    }

    /** See {@link LoginKeys#agent}. The inner value is empty for {@code none}. */
    public Optional<Optional<String>> agent() {
        return line("identityagent").map(line -> {
            if (line.value().equals("SSH_AUTH_SOCK")) {
                return Optional.of(LoginKeys.USUAL_AGENT);
            }
            if (line.value().matches("\\$(\\w+|\\{\\w+})")) {
                return Optional.of(line.value().replaceAll("[{}]", ""));
            }
            return line.is("none")
                    ? Optional.empty()
                    : Optional.of(path(line, line.value()).toString());
        });
    }

    public Optional<List<Path>> userKnownHosts() {
        return line("userknownhostsfile").map(this::knownHosts);
    }

    public Optional<List<Path>> globalKnownHosts() {
        return line("globalknownhostsfile").map(this::knownHosts);
    }

    public Optional<Duration> connectTimeout() {
        return line("connecttimeout")
                .filter(line -> !line.is("none") && !line.is("0"))
                .flatMap(any -> read("connecttimeout", "a time such as 10 or 2m, at most a day", HostConfig::time));
    }

    public Map<AlgorithmKind, String> algorithms() {
        Map<AlgorithmKind, String> limits = new EnumMap<>(AlgorithmKind.class);
        Keywords.ALGORITHMS.forEach((key, kind) -> line(key).ifPresent(line -> limits.put(kind, line.value())));
        return limits;
    }

    /** Returns the jump hosts, the nearest first, as far as {@code grammar} understands them. */
    public <T> List<T> jumps(Function<String, Optional<T>> grammar) {
        List<T> jumps = new ArrayList<>();
        line("proxyjump")
                .filter(line -> line.key().equals("proxyjump") && !line.is("none"))
                .ifPresent(line -> {
                    for (String jump :
                            expand(line, line.value(), remoteTokens()).split(",", -1)) {
                        grammar.apply(jump.replaceFirst("^ssh://", ""))
                                .ifPresentOrElse(
                                        jumps::add, () -> faults.value(line, "[user@]host[:port], with commas"));
                    }
                });
        return jumps;
    }

    /** Reports the ProxyJump line of this host. */
    public void refuseJumps(String expected) {
        line("proxyjump").ifPresent(line -> faults.value(line, expected));
    }

    private Optional<ConfigLine> line(String key) {
        return Optional.ofNullable(first.get(key));
    }

    private <T> Optional<T> read(String key, String expected, Function<ConfigLine, Optional<T>> grammar) {
        return line(key).flatMap(line -> {
            Optional<T> value = line.arguments().size() == 1 ? grammar.apply(line) : Optional.empty();
            if (value.isEmpty()) {
                faults.value(line, expected);
            }
            return value;
        });
    }

    private static Optional<Duration> time(ConfigLine line) {
        Matcher written = TIME.matcher(line.value().toLowerCase(Locale.ROOT));
        if (!written.matches()) {
            return Optional.empty();
        }
        String unit = written.group(2).isEmpty() ? "s" : written.group(2);
        return Optional.of(Duration.parse("PT" + written.group(1) + unit))
                .filter(time -> !time.isZero() && time.compareTo(Duration.ofDays(1)) <= 0);
    }

    private List<Path> files(String key) {
        return all.stream()
                .filter(line -> line.key().equals(key) && !line.is("none"))
                .map(line -> path(line, line.value()))
                .distinct()
                .toList();
    }

    private List<Path> knownHosts(ConfigLine line) {
        return line.is("none")
                ? List.of(NO_FILE)
                : line.arguments().stream().map(text -> path(line, text)).toList();
    }

    private Path path(ConfigLine line, String text) {
        Map<String, String> tokens = new HashMap<>(remoteTokens());
        tokens.put("d", local.home().toString());
        tokens.put("k", hostKeyAlias().orElse(alias));
        tokens.put("u", local.name());
        String expanded = expand(line, text, tokens);
        if (expanded.startsWith("~/")) {
            return Path.of(local.home() + expanded.substring(1)).normalize();
        }
        if (expanded.startsWith("~")) {
            faults.value(line, "a path that begins with ~/, or the full path");
        }
        return folder.resolve(expanded).normalize();
    }

    private Map<String, String> remoteTokens() {
        return Map.of("h", hostName(), "n", alias, "p", String.valueOf(port()), "r", user());
    }

    private String expand(ConfigLine line, String text, Map<String, String> tokens) {
        return TOKEN.matcher(text).replaceAll(found -> {
            String token = found.group(1);
            String value = token == null
                    ? local.environment().get(found.group(2))
                    : token.equals("%") ? "%" : tokens.get(token);
            if (value == null) {
                String known = tokens.keySet().stream().sorted().collect(Collectors.joining(" %", "%", " %%"));
                faults.value(line, token == null ? "a variable that is set" : "no other tokens than " + known);
            }
            return Matcher.quoteReplacement(value == null ? "unread" : value);
        });
    }
}
