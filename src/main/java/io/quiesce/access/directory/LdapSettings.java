package io.quiesce.access.directory;

import io.quiesce.core.basics.Durations;
import io.quiesce.inventory.SecretSource;
import java.time.Duration;
import java.util.List;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Says where the LDAP server is and how to find people there. An empty text is not set.
 *
 * @param url one or more servers, separated by spaces
 * @param startTls whether {@code ldap://} is upgraded to TLS
 * @param groupFilter what a group's entry matches if it has the member whose DN is {@code {0}} and whose name is
 *     {@code {1}}
 */
@ConfigurationProperties("quiesce.ldap")
record LdapSettings(
        @DefaultValue("") String url,
        @DefaultValue("true") boolean startTls,
        @DefaultValue("") String caFile,
        @DefaultValue("") String bindDn,
        @DefaultValue("") String bindPasswordFile,
        @DefaultValue("") String bindPasswordEnv,
        @DefaultValue("") String bindPasswordCommand,
        @DefaultValue("") String userBase,
        @DefaultValue("(objectClass=person)") String userFilter,
        @DefaultValue("uid") String nameAttribute,
        @DefaultValue("entryUUID") String idAttribute,

        @DefaultValue("(|(member={0})(uniqueMember={0})(memberUid={1}))")
        String groupFilter,

        @DefaultValue("5s") Duration timeout) {

    private static final String SERVER = "://([\\w.-]+|\\[[0-9a-fA-F:]+])(:\\d{1,5})?/?";
    private static final String ATTRIBUTE = "[a-zA-Z][a-zA-Z0-9-]*";

    LdapSettings {
        if (!(url + bindDn + userBase).isEmpty()) {
            require(
                    url.matches("(ldaps?)" + SERVER + "( +\\1" + SERVER + ")*"),
                    "url",
                    url.replaceAll("//\\S*@", "//…@"),
                    "ldaps://host[:port] or ldap://host[:port]; several of one kind are separated by spaces");
            require(
                    caFile.isEmpty() || startTls || url.startsWith("ldaps"),
                    "ca-file",
                    caFile,
                    "none, since quiesce.ldap.start-tls is false");
            require(!bindDn.isBlank(), "bind-dn", bindDn, "the account with which Quiesce searches");
            SecretSetting.toSource(
                    "quiesce.ldap.bind-password", bindPasswordFile, bindPasswordEnv, bindPasswordCommand);
            distinguishedName("quiesce.ldap.user-base", userBase);
            require(isFilter(userFilter), "user-filter", userFilter, "a filter in parentheses, without {0}");
            String filled = groupFilter.replaceAll("\\{[01]}", "x");
            require(
                    isFilter(filled) && !filled.equals(groupFilter),
                    "group-filter",
                    groupFilter,
                    "a filter in parentheses, with {0} for the member's DN or {1} for the name");
            require(nameAttribute.matches(ATTRIBUTE), "name-attribute", nameAttribute, "an attribute such as uid");
            require(idAttribute.matches(ATTRIBUTE), "id-attribute", idAttribute, "an attribute such as entryUUID");
            require(
                    timeout.toMillis() >= 100 && timeout.toSeconds() <= 60,
                    "timeout",
                    Durations.timeoutText(timeout),
                    "100 ms to 60 s");
        }
    }

    static LdapName distinguishedName(String setting, String value) {
        try {
            if (!value.isBlank()) {
                return new LdapName(value);
            }
        } catch (InvalidNameException | IllegalArgumentException wrong) {
            // refused below
        }
        throw new InvalidSsoSettingException(setting, value, "a distinguished name such as ou=it,dc=example,dc=org");
    }

    List<String> urls() {
        return List.of(url.split(" +"));
    }

    boolean isLdaps() {
        return url.startsWith("ldaps");
    }

    SecretSource bindPassword() {
        return SecretSetting.toSource(
                "quiesce.ldap.bind-password", bindPasswordFile, bindPasswordEnv, bindPasswordCommand);
    }

    private static boolean isFilter(String filter) {
        int depth = 0;
        for (int i = 0; i < filter.length(); i++) {
            depth += filter.charAt(i) == '(' ? 1 : filter.charAt(i) == ')' ? -1 : 0;
            if ((depth > 0) == (i == filter.length() - 1)) {
                return false;
            }
        }
        return filter.matches("\\([^{}]+=[^{}]+\\)");
    }

    private static void require(boolean holds, String name, String value, String expected) {
        if (!holds) {
            throw new InvalidSsoSettingException("quiesce.ldap." + name, value, expected);
        }
    }
}
