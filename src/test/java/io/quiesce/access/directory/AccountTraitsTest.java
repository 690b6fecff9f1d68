package io.quiesce.access.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountTraitsTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
                    a name that is an address, ldap, kim,    kim@a.org, '',      oidc, kim@a.org, '',        '',      true
                    a name with a domain,      ldap, kim,    '',        '',      oidc, kim@a.org, '',        '',      true
                    one full name,             ldap, jsmith, '',        Jo Roe,  oidc, jo.roe,    '',        JO ROE,  true
                    a spare local account,     '',   spare,  kim@a.org, '',      oidc, kim,       kim@a.org, '',      true
                    namesakes in one source,   oidc, k@a.org,'',        Kim Lee, oidc, k@b.org,   '',        Kim Lee, false
                    the address of a team,     '',   one,    ops@a.org, '',      '',   two,       ops@a.org, '',      false
                    nothing in common,         ldap, kim,    '',        '',      oidc, lee,       '',        '',      false
                    """)
    void judgesWhetherTwoAccountsAreOnePerson(
            String what,
            String source,
            String name,
            String mail,
            String fullName,
            String otherSource,
            String otherName,
            String otherMail,
            String otherFullName,
            boolean expected) {
        AccountTraits one = new AccountTraits(setOf(source), Set.of(name), setOf(mail), fullName);
        AccountTraits other = new AccountTraits(setOf(otherSource), Set.of(otherName), setOf(otherMail), otherFullName);

        assertThat(one.isProbablySamePerson(other)).isEqualTo(expected);
        assertThat(other.isProbablySamePerson(one)).isEqualTo(expected);
    }

    private static Set<String> setOf(String value) {
        return value.isEmpty() ? Set.of() : Set.of(value);
    }
}
