package io.quiesce.access.directory;

import io.quiesce.access.directory.DirectoryPerson.Standing;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the provider says about a person. Pure. */
record Claims(Map<String, Object> values) {

    private static final String GROUPS = "groups";

    DirectoryPerson person(OidcSettings oidc, SsoSettings sso) {
        return new DirectoryPerson(
                oidc.issuer(),
                text("sub"),
                text(oidc.nameClaim()),
                text("given_name"),
                text("family_name"),
                text("email"),
                // some providers send it as a text
                "true".equals(String.valueOf(find("email_verified"))),
                memberships(oidc.groupsClaim(), sso),
                Standing.GOOD);
    }

    private Memberships memberships(String claim, SsoSettings sso) {
        if (omitsGroups(claim)) {
            return new Memberships(Map.of(), Map.of(GROUPS, sso.groups().keySet()));
        }
        return new Memberships(Map.of(GROUPS, sso.groupsOfClaims(texts(claim))), Map.of());
    }

    /** Entra ID sends one of these markers in place of a list of groups that is too long. */
    boolean omitsGroups(String claim) {
        boolean isElsewhere = values.get("_claim_names") instanceof Map<?, ?> names && names.containsKey(claim);
        return !has(claim) && (isElsewhere || (claim.equals(GROUPS) && has("hasgroups")));
    }

    boolean has(String name) {
        return find(name) != null;
    }

    String text(String name) {
        return find(name) instanceof String text ? text : "";
    }

    /** Some providers send a single value without a list around it. */
    List<String> texts(String name) {
        if (find(name) instanceof Collection<?> several) {
            return several.stream()
                    .filter(String.class::isInstance)
                    .map(String.class::cast)
                    .toList();
        }
        return text(name).isEmpty() ? List.of() : List.of(text(name));
    }

    /** A name with dots, such as {@code realm_access.roles}, is a path unless a claim has that very name. */
    private @Nullable Object find(String name) {
        if (values.containsKey(name)) {
            return values.get(name);
        }
        Object value = values;
        for (String part : name.split("\\.", -1)) {
            value = value instanceof Map<?, ?> object ? object.get(part) : null;
        }
        return value;
    }
}
