package io.quiesce.inventory;

import java.net.Inet6Address;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates and normalises host names and IP addresses, without any DNS lookup. */
public final class Address {

    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,252})");
    private static final Pattern NUMBERS = Pattern.compile("[0-9.]+");
    private static final Pattern IPV4 = Pattern.compile(
            "(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])(\\.(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])){3}");
    private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f:.]+");
    private static final Pattern ZONE = Pattern.compile("%[A-Za-z0-9._-]+$");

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
        try {
            // the parser would also take brackets, and a zone that this machine has
            return Optional.of(text)
                    .filter(IPV6.asMatchPredicate())
                    .map(literal -> Inet6Address.ofLiteral(literal).getHostAddress());
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }
}
