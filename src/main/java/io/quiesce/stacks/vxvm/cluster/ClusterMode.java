package io.quiesce.stacks.vxvm.cluster;

import io.quiesce.core.command.Section;
import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output of {@code vxdctl -c mode}. Also reads {@code vxdctl protocolversion}. The Veritas Volume Manager
 * Administrator's Guide shows both outputs.
 *
 * <p>A disabled vxconfigd prints nothing about the cluster, and perhaps nothing at all. This means that the cluster's
 * state is unknown, not that there is no cluster. The modes other than {@code enabled} are unconfirmed.
 *
 * @param configd whether vxconfigd is enabled; if not, the node cannot report on the cluster
 * @param master the master's host name
 * @param activity the line {@code state:}, such as {@code joining}
 */
public record ClusterMode(boolean configd, CvmRole role, Optional<String> master, Optional<String> activity) {

    /** The node tells nothing about its cluster. */
    public static final ClusterMode UNKNOWN = new ClusterMode(false, CvmRole.OUT, Optional.empty(), Optional.empty());

    private static final Pattern OWN_LINE = Pattern.compile("(?:mode|master|primary|state|reconfig):");
    private static final Pattern MODE = Pattern.compile("\\s*mode:\\s+(enabled|disabled|booted|not-running)"
            + "(?::?\\s+cluster (?:(inactive)|active\\s+-\\s+(\\S.*?)))?\\s*");
    private static final Pattern DETAIL = Pattern.compile("\\s*([a-z][a-z_ -]*):\\s*(\\S|\\S.*\\S)\\s*");
    private static final Pattern VERSION = Pattern.compile("\\s*Cluster running at protocol (\\d{1,6})\\s*");

    public static ClusterMode read(Section section) {
        VeritasOutput printed = VeritasOutput.afterBanner("vxdctl -c mode", section.lines(), OWN_LINE);
        List<String> filled = printed.filledLines();
        if (filled.isEmpty() && section.ok()) {
            return UNKNOWN;
        }
        Matcher mode = MODE.matcher(filled.isEmpty() ? "" : filled.get(0));
        if (!mode.matches()) {
            throw printed.lacks("'mode: enabled: cluster …', but it ended with " + section.code());
        }
        Map<String, String> details = details(printed, filled.subList(1, filled.size()));
        if (details.containsKey("mode")) {
            throw printed.lacks("'mode: …' once");
        }
        boolean enabled = mode.group(1).equals("enabled");
        boolean omitsCluster = mode.group(2) == null && mode.group(3) == null;
        if (enabled && (omitsCluster || !section.ok())) {
            throw printed.lacks("the cluster state from an enabled vxconfigd, but it ended with " + section.code());
        }
        CvmRole role = mode.group(3) == null ? CvmRole.OUT : role(printed, mode.group(3));
        if (role != CvmRole.OUT && !details.containsKey("master")) {
            throw printed.lacks("'master: …' where the cluster is active");
        }
        return new ClusterMode(
                enabled, role, Optional.ofNullable(details.get("master")), Optional.ofNullable(details.get("state")));
    }

    private static Map<String, String> details(VeritasOutput printed, List<String> lines) {
        Map<String, String> details = new HashMap<>();
        for (String line : lines) {
            Matcher matcher = DETAIL.matcher(line);
            if (!matcher.matches()
                    || details.put(matcher.group(1).replace("primary", "master"), matcher.group(2)) != null) {
                throw printed.refuse(line, "lines such as 'master: …', each once");
            }
        }
        return details;
    }

    private static CvmRole role(VeritasOutput printed, String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "master", "primary" -> CvmRole.MASTER;
            case "slave", "secondary" -> CvmRole.SLAVE;
            case "role not set" -> CvmRole.NOT_SET;
            default -> throw printed.refuse(word, "MASTER, SLAVE, PRIMARY, SECONDARY or 'role not set'");
        };
    }

    /** Returns the cluster protocol version; empty if {@code vxdctl} fails or prints nothing. */
    public static OptionalInt protocol(Section section) {
        VeritasOutput printed = VeritasOutput.afterBanner("vxdctl protocolversion", section.lines(), VERSION);
        List<String> filled = printed.filledLines();
        if (!section.ok() || filled.isEmpty()) {
            return OptionalInt.empty();
        }
        Matcher version = VERSION.matcher(filled.get(0));
        if (!version.matches()) {
            throw printed.lacks("'Cluster running at protocol NN'");
        }
        return OptionalInt.of(Integer.parseInt(version.group(1)));
    }

    public boolean hasRole() {
        return role == CvmRole.MASTER || role == CvmRole.SLAVE;
    }
}
