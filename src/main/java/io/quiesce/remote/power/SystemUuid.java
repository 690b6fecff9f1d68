package io.quiesce.remote.power;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The UUID that a board's maker gave to a machine. Both its operating system and its BMC report it.
 *
 * <p>The byte order varies. Since version 2.6, SMBIOS stores the first three fields little-endian, but not all boards
 * comply (DMTF DSP0134, section 7.2.1). Two versions of one Supermicro BIOS made the BMC report different orders
 * (github.com/metal-stack/go-hal, issue 57). IPMI specifies all sixteen bytes in reverse, many BMCs ignore that, and
 * {@code ipmitool} guesses (github.com/ipmitool/ipmitool, issue 25). Two instances are therefore equal if they match in
 * any of these byte orders.
 *
 * @param text the UUID in the byte order that sorts first, in lower case and without hyphens
 */
public record SystemUuid(String text) {

    private static final Pattern UUID = Pattern.compile(
            "(?i)(?<![0-9a-f-])[0-9a-f]{8}(-?)[0-9a-f]{4}\\1[0-9a-f]{4}\\1[0-9a-f]{4}\\1[0-9a-f]{12}(?![0-9a-f-])");

    private static final int BYTES = 16;

    /**
     * Placeholder UUIDs that board makers leave on many machines. The last three are real UUIDs that were copied;
     * FreeBSD refuses them as host ids (libexec/rc/rc.d/hostid).
     */
    private static final Set<String> PLACEHOLDERS = Stream.of(
                    "03000200-0400-0500-0006-000700080009",
                    "00010203-0405-0607-0809-0a0b0c0d0e0f",
                    "01020304-0506-0708-090a-0b0c0d0e0f10",
                    "01234567-89ab-cdef-0123-456789abcdef",
                    "07090201-0103-0301-0807-060504030201",
                    "11111111-2222-3333-4444-555555555555",
                    "12345678-1234-5678-1234-567812345678",
                    "12345678-1234-5678-90ab-cddeefaabbcc",
                    // a board of Dell without a service tag
                    "4c4c4544-0000-2010-8020-80c04f202020",
                    "890e2d14-cacd-45d1-ae66-bc80e8bfeb0f",
                    "8e275844-178f-44a8-aceb-a7d7e5178c63",
                    "dc698397-fa54-4cf2-82c8-b1b5307a6a7f")
            .map(spelled -> canonical(spelled.replace("-", "")))
            .collect(Collectors.toUnmodifiableSet());

    public SystemUuid {
        text = canonical(text);
    }

    /** The first UUID in a text; empty where there is none, or one that many machines share. */
    public static Optional<SystemUuid> findIn(String text) {
        Matcher spelled = UUID.matcher(text);
        return spelled.find()
                ? Optional.of(new SystemUuid(spelled.group().replace("-", "").toLowerCase(Locale.ROOT)))
                        .filter(uuid -> !uuid.isPlaceholder())
                : Optional.empty();
    }

    /** One repeated byte is a placeholder too. In DSP0134, all zeros mean "not present" and all ones "not set". */
    private boolean isPlaceholder() {
        String pair = text.substring(0, 2);
        return text.equals(pair.repeat(BYTES)) || PLACEHOLDERS.contains(text);
    }

    private static String canonical(String digits) {
        TreeSet<String> spellings = new TreeSet<>();
        Deque<String> untried = new ArrayDeque<>(Set.of(digits));
        while (!untried.isEmpty()) {
            String spelling = untried.pop();
            if (spellings.add(spelling)) {
                untried.push(reversed(spelling));
                untried.push(reversed(spelling.substring(0, 8))
                        + reversed(spelling.substring(8, 12))
                        + reversed(spelling.substring(12, 16))
                        + spelling.substring(16));
            }
        }
        return spellings.first();
    }

    /** The same bytes from the last to the first. */
    private static String reversed(String digits) {
        byte[] bytes = HexFormat.of().parseHex(digits);
        StringBuilder reversed = new StringBuilder();
        for (int i = bytes.length - 1; i >= 0; i--) {
            reversed.append(HexFormat.of().toHexDigits(bytes[i]));
        }
        return reversed.toString();
    }
}
