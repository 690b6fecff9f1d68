package io.quiesce.access.directory;

import io.quiesce.access.directory.DirectoryPerson.Standing;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads from an entry whether it is locked or expired, and when its password was changed. It knows OpenLDAP's password policy (slapo-ppolicy), 389 Directory Server, FreeIPA, shadow accounts (RFC 2307) and Active Directory. Pure.
 *
 * @param attribute returns the first value of an attribute, or an empty text
 */
record LdapStanding(UnaryOperator<String> attribute) {

    static final List<String> ATTRIBUTES = List.of(
            "pwdAccountLockedTime",
            "pwdEndTime",
            "pwdChangedTime",
            "nsAccountLock",
            "pwdUpdateTime",
            "krbPrincipalExpiration",
            "shadowExpire",
            "userAccountControl",
            "msDS-User-Account-Control-Computed",
            "accountExpires",
            "pwdLastSet");

    private static final int ACCOUNTDISABLE = 0x2;
    private static final int LOCKOUT = 0x10;
    private static final Instant WINDOWS_EPOCH = Instant.parse("1601-01-01T00:00:00Z");
    private static final long TICKS_PER_SECOND = 10_000_000;
    private static final DateTimeFormatter GENERALIZED = DateTimeFormatter.ofPattern("uuuuMMddHHmmss");

    Standing evaluateAt(Instant now) {
        boolean isLocked = !attribute.apply("pwdAccountLockedTime").isEmpty()
                || attribute.apply("nsAccountLock").equalsIgnoreCase("true")
                || (number("userAccountControl").orElse(0L) & ACCOUNTDISABLE) != 0
                || (number("msDS-User-Account-Control-Computed").orElse(0L) & LOCKOUT) != 0
                // an administrator has reset the password, and the person must change it first
                || attribute.apply("pwdLastSet").equals("0");
        boolean hasExpired = Stream.of(
                        time("pwdEndTime"),
                        time("krbPrincipalExpiration"),
                        windowsTime("accountExpires"),
                        day("shadowExpire"))
                .flatMap(Optional::stream)
                .anyMatch(end -> !now.isBefore(end));
        Instant changed = time("pwdChangedTime")
                .or(() -> time("pwdUpdateTime"))
                .or(() -> windowsTime("pwdLastSet"))
                .orElse(Instant.EPOCH);
        return new Standing(isLocked || hasExpired, changed);
    }

    private Optional<Long> number(String name) {
        try {
            return Optional.of(Long.parseLong(attribute.apply(name)));
        } catch (NumberFormatException absent) {
            return Optional.empty();
        }
    }

    /** Zero means never. So does the largest number, which lies thousands of years ahead. */
    private Optional<Instant> windowsTime(String name) {
        return number(name)
                .filter(ticks -> ticks > 0)
                .map(ticks -> WINDOWS_EPOCH.plusSeconds(ticks / TICKS_PER_SECOND));
    }

    private Optional<Instant> day(String name) {
        return number(name)
                .filter(days -> days > 0 && days < Integer.MAX_VALUE)
                .map(days -> Instant.EPOCH.plus(Duration.ofDays(days)));
    }

    /** Servers write these times in UTC. */
    private Optional<Instant> time(String name) {
        try {
            String seconds = attribute.apply(name).replaceFirst("([.,]\\d+)?Z$", "");
            return Optional.of(LocalDateTime.parse(seconds, GENERALIZED).toInstant(ZoneOffset.UTC));
        } catch (DateTimeException absent) {
            return Optional.empty();
        }
    }
}
