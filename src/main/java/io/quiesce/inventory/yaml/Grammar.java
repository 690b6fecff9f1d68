package io.quiesce.inventory.yaml;

import io.quiesce.inventory.Address;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.WrittenDuration;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses single values of the inventory: durations, paths, addresses, jump hosts.
 *
 * @param folder the folder of the inventory file, against which relative paths are resolved
 * @param home the directory that replaces {@code ~}
 */
record Grammar(Path folder, Path home) {

    static final String DURATION = "a duration such as 500ms, 10s, 2m, 1h or PT10S, above zero and at most a day";
    static final String ADDRESS = "a host name or an IP address, without a port";
    static final String PLACE =
            "a host name or an IP address, such as node1, node1:2222, 10.0.0.11, fd00::1 or [fd00::1]:2222";
    static final String IPV4 = "an IPv4 address such as 10.0.0.255";
    static final String USER = "a login name";
    static final String HOP = "user@host or user@host:port";
    static final String JUMP = "user@host or user@host:port, a list of jump hosts, or none";
    static final int SSH_PORT = 22;

    private static final Pattern HOST_AND_PORT =
            Pattern.compile("(?:\\[(?<ipv6>[^\\[\\]]*:[^\\[\\]]*)]|(?<host>[^:\\[\\]]+))(?::(?<port>[0-9]{1,5}))?");
    private static final Pattern LOGIN = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._@\\\\-]{0,63}\\$?");
    private static final Pattern JUMP_HOST =
            Pattern.compile("(?:(?<user>\\S+)@)?(?<host>\\[[^\\]]+]|[^@:\\s\\[\\]]+)(?::(?<port>[0-9]{1,5}))?");

    /** A host's address; the port is empty if the inventory gives none. */
    record HostAndPort(String host, Optional<Integer> port) {}

    /** A login as ssh takes it: {@code [user@]host[:port]}. */
    record UserAndHost(Optional<String> user, String host, Optional<Integer> port) {}

    static Optional<Duration> duration(String text) {
        return WrittenDuration.parse(text).filter(Grammar::isSensible);
    }

    private static boolean isSensible(Duration duration) {
        return !duration.isZero() && !duration.isNegative() && duration.compareTo(Duration.ofDays(1)) <= 0;
    }

    static Optional<String> address(String text) {
        return Optional.of(text).filter(it -> Address.canonical(it).isPresent());
    }

    /** An address with or without a port. One with several colons and no brackets is an IPv6 address without a port. */
    static Optional<HostAndPort> place(String text) {
        Matcher written = HOST_AND_PORT.matcher(text);
        if (!written.matches()) {
            return address(text).map(host -> new HostAndPort(host, Optional.empty()));
        }
        Optional<Integer> port = Optional.ofNullable(written.group("port")).map(Integer::parseInt);
        String host = written.group("host") == null ? written.group("ipv6") : written.group("host");
        return address(host).filter(it -> port.isEmpty() || isPort(port.get())).map(it -> new HostAndPort(it, port));
    }

    private static boolean isPort(int number) {
        return number >= 1 && number <= 65_535;
    }

    static Optional<String> ipv4(String text) {
        return Optional.of(text).filter(Address::isIpv4);
    }

    static Optional<String> user(String text) {
        return Optional.of(text).filter(it -> LOGIN.matcher(it).matches());
    }

    static Optional<JumpHost> hop(String text) {
        return userAndHost(text)
                .flatMap(it -> it.user()
                        .map(user -> new JumpHost(user, it.host(), it.port().orElse(SSH_PORT))));
    }

    static Optional<UserAndHost> userAndHost(String text) {
        Matcher written = JUMP_HOST.matcher(text);
        if (!written.matches()) {
            return Optional.empty();
        }
        Optional<String> user = Optional.ofNullable(written.group("user"));
        Optional<Integer> port = Optional.ofNullable(written.group("port")).map(Integer::parseInt);
        return address(written.group("host").replaceAll("[\\[\\]]", ""))
                .filter(host -> user.flatMap(Grammar::user).equals(user) && isPort(port.orElse(SSH_PORT)))
                .map(host -> new UserAndHost(user, host, port));
    }

    static Optional<String> mac(String text) {
        return Optional.of(text.toLowerCase(Locale.ROOT).replace('-', ':'))
                .filter(it -> it.matches("([0-9a-f]{2}:){5}[0-9a-f]{2}"));
    }

    Optional<Path> path(String text) {
        try {
            Path expanded = text.equals("~") || text.startsWith("~/")
                    ? home.resolve(text.substring(Math.min(2, text.length())))
                    : folder.resolve(text);
            return Optional.of(expanded.normalize());
        } catch (InvalidPathException noPath) {
            return Optional.empty();
        }
    }
}
