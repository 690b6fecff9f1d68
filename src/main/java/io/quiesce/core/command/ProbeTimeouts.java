package io.quiesce.core.command;

import io.quiesce.core.basics.Durations;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * How long Quiesce's own probes wait for the programs of a node.
 *
 * @param timeout the limit for an ordinary program. Probes with other limits {@linkplain #scale scale} them by it
 * @param lsofTimeout the limit for {@code lsof}, which reads every open file of the node
 */
public record ProbeTimeouts(Duration timeout, Duration lsofTimeout) {

    public static final String SETTING = "quiesce.probe.timeout";
    public static final String LSOF_SETTING = "quiesce.probe.lsof-timeout";

    /** The message for a program that was killed at its timeout. */
    public static final String NO_ANSWER = "no answer in time" + hint(SETTING);

    private static final Duration MAX = Duration.ofHours(1);
    private static final Pattern LIMIT = Pattern.compile("(?<=\\btimeout -s KILL )\\d+");

    public static final ProbeTimeouts DEFAULTS = new ProbeTimeouts(Duration.ofSeconds(30), Duration.ofMinutes(5));

    public ProbeTimeouts {
        requireValid(timeout, lsofTimeout);
    }

    public static void requireValid(Duration timeout, Duration lsofTimeout) {
        requireInRange(SETTING, timeout);
        requireInRange(LSOF_SETTING, lsofTimeout);
    }

    /** Limits are sent as whole seconds, and timeout(1) takes 0 as no limit. */
    private static void requireInRange(String setting, Duration value) {
        if (value.toSeconds() < 1 || value.compareTo(MAX) > 0) {
            throw new IllegalArgumentException(
                    "%s is %s, expected 1s to 1h".formatted(setting, Durations.timeoutText(value)));
        }
    }

    /** Returns the end of a message about a timeout, which names the setting to raise. */
    public static String hint(String setting) {
        return " (to wait longer, raise " + setting + ")";
    }

    /** Lengthens a default limit in the proportion by which {@link #timeout} exceeds its default. Never shortens it. */
    public Duration scale(Duration limit) {
        long usual = DEFAULTS.timeout.toSeconds();
        return limit.multipliedBy(Math.max(usual, timeout.toSeconds())).dividedBy(usual);
    }

    /** Scales each {@code timeout -s KILL SECONDS} of a script. Add free text, such as a guest's name, only afterwards. */
    public String scaleLimits(String script) {
        return LIMIT.matcher(script).replaceAll(seconds -> {
            Duration limit = Duration.ofSeconds(Long.parseLong(seconds.group()));
            return Long.toString(scale(limit).toSeconds());
        });
    }

    /** Makes a timeout name the setting, and returns any other result as it is. */
    public static CommandResult withSetting(CommandResult result) {
        return result instanceof CommandResult.TimedOut late
                ? new CommandResult.TimedOut(
                        late.after(), late.out(), late.err(), late.left(), SETTING, late.isUnconfirmed())
                : result;
    }
}
