package io.quiesce.stacks.vxvm.volumes;

import io.quiesce.stacks.vxvm.VeritasOutput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code vxprint -g DG -lv}: one record for each volume, a line for each group of its attributes. Each volume
 * needs the lines {@code state:} and {@code flags:}, and the first flag must be {@code open} or {@code closed}. A
 * missing flag never reads as closed.
 *
 * <p>The Veritas Storage Foundation Cross-Platform Data Sharing 5.0 Administrator's Guide has a sample with {@code
 * closed}; {@code open} is its counterpart. The parser assumes, without confirmation, that the flag describes the
 * probed node and not the cluster. Lines of other attributes are ignored.
 *
 * <p>The guide wraps long lines, so a line that begins with a blank continues the previous one. Any state is accepted
 * as printed, because a volume with a failed disk shows different states from a healthy one.
 */
public final class VolumeRecords {

    private static final Pattern OWN_LINE = Pattern.compile("Disk group:|Volume:|state:|flags:");
    private static final Pattern LINE = Pattern.compile("([A-Za-z][A-Za-z_]*(?: group)?):(?:\\s+(\\S|\\S.*\\S))?\\s*");
    private static final Pattern IGNORED = Pattern.compile("[a-z_]+=\\S*(?:\\s.*)?");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]+");
    private static final Pattern STATE =
            Pattern.compile("state=([A-Z]+)\\s+kernel=(ENABLED|DETACHED|DISABLED)(?:\\s.*)?");
    private static final Pattern FLAGS = Pattern.compile("(open|closed)(?:\\s.*)?");
    private static final Pattern DRL = Pattern.compile("type=REGION\\s.*\\(enabled\\)");
    private static final Set<String> USED_KEYS = Set.of("state", "flags", "logging");

    private final String group;
    private final VeritasOutput printed;
    private final List<SharedVolume> volumes = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private final Map<String, String> attributes = new HashMap<>();
    private @Nullable String name;
    private @Nullable String lastKey;

    private VolumeRecords(String group, VeritasOutput printed) {
        this.group = group;
        this.printed = printed;
    }

    /** Returns the group's volumes, possibly none. These records reveal only {@link VolumeLog#DRL} or {@link VolumeLog#NONE}. */
    public static List<SharedVolume> read(String group, List<String> lines) {
        String program = "vxprint -g " + group + " -lv";
        VolumeRecords records = new VolumeRecords(group, VeritasOutput.afterBanner(program, lines, OWN_LINE));
        records.printed.filledLines().forEach(records::take);
        records.endVolume();
        return records.volumes;
    }

    private void take(String line) {
        Matcher matcher = LINE.matcher(line);
        if (matcher.matches()) {
            takeAttribute(line, matcher.group(1), matcher.group(2) == null ? "" : matcher.group(2));
        } else if (name == null || !IGNORED.matcher(line).matches()) {
            takeContinuation(line);
        }
    }

    private void takeContinuation(String line) {
        if (!Character.isWhitespace(line.charAt(0)) || lastKey == null) {
            throw printed.refuse(line, "a line such as 'flags:    closed writecopy'");
        }
        attributes.merge(lastKey, line.strip(), (begun, rest) -> begun + " " + rest);
    }

    private void takeAttribute(String line, String key, String value) {
        switch (key) {
            case "Disk group" -> {
                if (!value.equals(group) || name != null) {
                    throw printed.refuse(line, "the group that was asked for, first");
                }
            }
            case "Volume" -> beginVolume(line, value);
            default -> {
                if (name == null || (attributes.put(key, value) != null && USED_KEYS.contains(key))) {
                    throw printed.refuse(line, "'Volume: …' first, and each line once for it");
                }
                lastKey = key;
            }
        }
    }

    private void beginVolume(String line, String value) {
        endVolume();
        if (!NAME.matcher(value).matches() || !names.add(value)) {
            throw printed.refuse(line, "the name of a volume, each once");
        }
        name = value;
        lastKey = null;
        attributes.clear();
    }

    private void endVolume() {
        if (name == null) {
            return;
        }
        Matcher state = attribute("state", STATE, "'state: state=ACTIVE kernel=ENABLED …'");
        Matcher flags = attribute("flags", FLAGS, "'flags: open …' or 'flags: closed …'");
        VolumeLog log = DRL.matcher(attributes.getOrDefault("logging", "")).matches() ? VolumeLog.DRL : VolumeLog.NONE;
        volumes.add(new SharedVolume(group, name, flags.group(1).equals("open"), state.group(2), state.group(1), log));
    }

    private Matcher attribute(String key, Pattern form, String expected) {
        String value = attributes.get(key);
        Matcher matcher = form.matcher(value == null ? "" : value);
        if (!matcher.matches()) {
            String line = value == null ? "without a line " + key + ":" : key + ": " + value;
            throw printed.refuse("Volume: " + name + " " + line, expected);
        }
        return matcher;
    }
}
