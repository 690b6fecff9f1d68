package io.quiesce.access.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.access.directory.DirectoryPerson.Standing;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LdapStandingTest {

    private static Standing standing(String attribute, String value) {
        return new LdapStanding(name -> name.equals(attribute) ? value : "")
                .evaluateAt(Instant.parse("2026-03-01T00:00:00Z"));
    }

    @ParameterizedTest
    @CsvSource({
        "pwdAccountLockedTime, 000001010000Z, true",
        "pwdEndTime, 20260228235959Z, true",
        "pwdEndTime, 20260301000001Z, false",
        "nsAccountLock, TRUE, true",
        "krbPrincipalExpiration, 20260228235959Z, true",
        "krbPrincipalExpiration, 20260301000001Z, false",
        "shadowExpire, 1, true",
        "shadowExpire, -1, false",
        "shadowExpire, 99999, false",
        "userAccountControl, 514, true",
        "userAccountControl, 512, false",
        "msDS-User-Account-Control-Computed, 16, true",
        "accountExpires, 133484256000000000, true",
        "accountExpires, 0, false",
        "accountExpires, 9223372036854775807, false",
        "pwdLastSet, 0, true"
    })
    void knowsLocksAndExpiry(String attribute, String value, boolean isLocked) {
        assertThat(standing(attribute, value).isLocked()).isEqualTo(isLocked);
    }

    @ParameterizedTest
    @CsvSource({
        "pwdChangedTime, 20240101000000Z",
        "pwdChangedTime, 20240101000000.123Z",
        "pwdLastSet, 133485408000000000"
    })
    void readsWhenThePasswordWasChanged(String attribute, String value) {
        assertThat(standing(attribute, value).passwordChangedAt()).isEqualTo("2024-01-01T00:00:00Z");
    }
}
