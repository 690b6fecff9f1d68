package io.quiesce.access.directory;

import io.quiesce.core.basics.Durations;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.Delimiter;

/**
 * The settings that LDAP and OpenID Connect share.
 *
 * @param confirmEvery how often the directory is asked about each account
 * @param lapseAfter how long sessions and tokens work without a confirmation
 * @param groups for each of our groups, the directory's groups whose members belong to it
 */
@ConfigurationProperties("quiesce.sso")
record SsoSettings(
        @DefaultValue("1m") Duration confirmEvery,
        @DefaultValue("15m") Duration lapseAfter,
        @DefaultValue Map<String, Members> groups) {

    /**
     * @param ldap distinguished names, which have commas of their own
     * @param oidc values of the groups claim
     */
    public record Members(
            @DefaultValue @Delimiter(";") List<String> ldap,
            @DefaultValue List<String> oidc) {}

    public SsoSettings {
        if (confirmEvery.toSeconds() < 1) {
            throw new InvalidSsoSettingException(
                    "quiesce.sso.confirm-every", Durations.timeoutText(confirmEvery), "1 s or more");
        }
        if (lapseAfter.compareTo(confirmEvery.multipliedBy(2)) < 0) {
            throw new InvalidSsoSettingException(
                    "quiesce.sso.lapse-after",
                    Durations.timeoutText(lapseAfter),
                    "at least twice quiesce.sso.confirm-every, which is " + Durations.timeoutText(confirmEvery));
        }
        for (String group : groups.keySet()) {
            if (!group.matches("[a-zA-Z0-9][a-zA-Z0-9._-]{0,63}")) {
                throw new InvalidSsoSettingException(
                        "A key of quiesce.sso.groups", group, "a group's id: up to 64 letters, digits or . _ -");
            }
        }
    }

    /** Returns our groups for the values of a groups claim. */
    public Set<String> groupsOfClaims(Collection<String> claimed) {
        return groups.entrySet().stream()
                .filter(group -> !Collections.disjoint(group.getValue().oidc(), claimed))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
