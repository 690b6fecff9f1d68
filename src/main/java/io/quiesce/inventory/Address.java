package io.quiesce.inventory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Validates and normalises host names and IP addresses, without any DNS lookup. */
public final class Address {

    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,252})");
    private static final Pattern NUMBERS = Pattern.compile("[0-9.]+");
    private static final Pattern IPV4 = Pattern.compile(
            "(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])(\\.(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])){3}");
    private static final Pattern ZONE = Pattern.compile("%[A-Za-z0-9._-]+$");
    private static final Pattern GROUP = Pattern.compile("[0-9A-Fa-f]{1,4}");

    private static final int GROUPS = 8;

    private Address() {}

    /** Whether both texts spell one address, as {@code ::1} and {@code 0:0:0:0:0:0:0:1} do. */
    public static boolean same(String one, String other) {
        return canonical(one).orElse(one).equals(canonical(other).orElse(other));
    }

    public static boolean isIpv4(String text) {
        return IPV4.matcher(text).matches();
    }

    /**
     * Returns one spelling for all ways to write an address; empty if the text is invalid. Text made only of digits and
     * dots must be an IPv4 address, because no host has such a name.
     */
    public static Optional<String> canonical(String text) {
        if (text.contains(":")) {
            String zone = ZONE.matcher(text).find() ? text.substring(text.indexOf('%')) : "";
            return ipv6(text.substring(0, text.length() - zone.length())).map(address -> address + zone);
        }
        boolean isAddress = NUMBERS.matcher(text).matches()
                ? isIpv4(text)
                : HOST.matcher(text).matches();
        return isAddress ? Optional.of(text.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "")) : Optional.empty();
    }

    private static Optional<String> ipv6(String text) {
        int gap = text.indexOf("::");
        if (gap < 0) {
            return groups(text).filter(groups -> groups.size() == GROUPS).map(Address::joined);
        }
        Optional<List<String>> before = groups(text.substring(0, gap));
        Optional<List<String>> after = groups(text.substring(gap + 2));
        if (before.isEmpty() || after.isEmpty()) {
            return Optional.empty();
        }
        int missing = GROUPS - before.get().size() - after.get().size();
        if (missing <= 0) {
            return Optional.empty();
        }
        List<String> all = new ArrayList<>(before.get());
        all.addAll(Collections.nCopies(missing, "0"));
        all.addAll(after.get());
        return Optional.of(joined(all));
    }

    private static String joined(List<String> groups) {
        return groups.stream()
                .map(group -> Integer.toHexString(Integer.parseInt(group, 16)))
                .collect(Collectors.joining(":"));
    }

    /** The last two groups may be written as an IPv4 address. */
    private static Optional<List<String>> groups(String text) {
        List<String> groups = new ArrayList<>();
        if (text.isEmpty()) {
            return Optional.of(groups);
        }
        String[] parts = text.split(":", -1);
        for (int i = 0; i < parts.length; i++) {
            if (i == parts.length - 1 && isIpv4(parts[i])) {
                String[] bytes = parts[i].split("\\.");
                groups.add(hex(bytes[0], bytes[1]));
                groups.add(hex(bytes[2], bytes[3]));
            } else if (GROUP.matcher(parts[i]).matches()) {
                groups.add(parts[i]);
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(groups);
    }

    private static String hex(String high, String low) {
        return Integer.toHexString(Integer.parseInt(high) * 256 + Integer.parseInt(low));
    }
}
