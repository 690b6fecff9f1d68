package io.quiesce.access.directory;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.remote.secrets.SecretFetcher;
import io.quiesce.remote.secrets.SecretUnavailableException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.naming.NameNotFoundException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.PartialResultException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.SearchControls;
import javax.naming.directory.SearchResult;
import javax.naming.ldap.LdapName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.ldap.core.DirContextAdapter;
import org.springframework.ldap.support.LdapUtils;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.ldap.authentication.BindAuthenticator;

/** Finds people and their groups with the search account, and checks a password by a bind. Thread-safe. */
@SuppressWarnings("BanJNDI") // searches return attributes only, so no object is deserialised
final class LdapDirectory implements PasswordDirectory {

    static final String SOURCE = "ldap";

    /** A silent server holds each login's thread until the timeout. Local logins need the other threads. */
    static final int MAX_LOGINS = 32;

    private static final Logger log = LoggerFactory.getLogger(LdapDirectory.class);

    private final LdapSettings settings;
    private final SecretFetcher secrets;
    private final Clock clock;
    private final LdapConnections connections;
    private final LdapName userBase;
    private final Map<LdapName, Set<String>> mapping = new HashMap<>();
    private final Semaphore logins = new Semaphore(MAX_LOGINS);
    private final AtomicReference<String> trouble = new AtomicReference<>("");
    private final Set<LdapName> missingGroups = ConcurrentHashMap.newKeySet();

    LdapDirectory(LdapSettings settings, SsoSettings sso, SecretFetcher secrets, Clock clock) {
        this.clock = clock;
        this.settings = settings;
        this.secrets = secrets;
        if (settings.url().isEmpty()) {
            throw new InvalidSsoSettingException("quiesce.ldap.url", "", "a server, or no such setting");
        }
        this.userBase = LdapSettings.distinguishedName("quiesce.ldap.user-base", settings.userBase());
        sso.groups()
                .forEach((ours, members) -> members.ldap()
                        .forEach(dn -> mapping.computeIfAbsent(
                                        LdapSettings.distinguishedName(
                                                "quiesce.sso.groups.%s.ldap".formatted(ours), dn),
                                        any -> new HashSet<>())
                                .add(ours)));
        if (mapping.isEmpty()) {
            throw new InvalidSsoSettingException(
                    "quiesce.sso.groups.<group>.ldap", "", "the DN of at least one group, or nobody can log in");
        }
        this.connections = new LdapConnections(settings);
    }

    private record Entry(LdapName dn, DirectoryPerson person) {}

    private interface Search<T> {
        T execute(DirContext directory) throws NamingException;
    }

    @Override
    public Answer check(String name, String password) {
        if (!logins.tryAcquire()) {
            throw unavailable();
        }
        try {
            return connected(directory -> {
                Optional<Entry> entry = find(directory, settings.nameAttribute(), name);
                if (entry.isEmpty() || !binds(entry.get().dn(), password)) {
                    return new Answer(entry.isPresent(), Optional.empty());
                }
                // OpenLDAP shows a lock that has run out until the next successful bind
                boolean mayBeStale = entry.get().person().standing().isLocked();
                Optional<Entry> current = mayBeStale
                        ? find(
                                directory,
                                settings.idAttribute(),
                                idOf(entry.get().person().subject()))
                        : entry;
                return new Answer(true, current.map(Entry::person));
            });
        } finally {
            logins.release();
        }
    }

    /**
     * Returns the people who still exist, by their subjects.
     *
     * @throws RequestRefused if the lookup is inconclusive for any of them
     */
    Map<String, DirectoryPerson> lookUp(Collection<String> subjects) {
        return connected(directory -> {
            // so that a wrong base shows in the log before the first login
            directory.getAttributes(userBase, new String[0]);
            Map<String, DirectoryPerson> people = new HashMap<>();
            for (String subject : subjects) {
                find(directory, settings.idAttribute(), idOf(subject))
                        .ifPresent(entry -> people.put(subject, entry.person()));
            }
            return people;
        });
    }

    private Object idOf(String subject) {
        return connections.hasBinaryIds() && subject.matches("(\\p{XDigit}{2})+")
                ? HexFormat.of().parseHex(subject)
                : subject;
    }

    private boolean binds(LdapName dn, String password) {
        BindAuthenticator bind = new BindAuthenticator(connections);
        bind.setUserSearch(any -> new DirContextAdapter(dn));
        bind.setUserAttributes(new String[0]);
        try {
            bind.authenticate(UsernamePasswordAuthenticationToken.unauthenticated(dn.toString(), password));
            return true;
        } catch (BadCredentialsException wrong) {
            return false;
        }
    }

    private Optional<Entry> find(DirContext directory, String attribute, Object value) throws NamingException {
        String[] wanted = Stream.concat(
                        Stream.of(settings.idAttribute(), settings.nameAttribute(), "givenName", "sn", "mail"),
                        LdapStanding.ATTRIBUTES.stream())
                .toArray(String[]::new);
        String filter = "(&%s(%s={0}))".formatted(settings.userFilter(), attribute);
        List<SearchResult> found = all(directory.search(
                userBase, filter, new Object[] {value}, searchControls(SearchControls.SUBTREE_SCOPE, wanted)));
        if (found.size() > 1) {
            log.warn(
                    "{} entries of the directory have the {} '{}', so none can log in", found.size(), attribute, value);
        }
        if (found.size() != 1) {
            return Optional.empty();
        }
        SearchResult entry = found.get(0);
        String dn = entry.getNameInNamespace();
        String subject = first(entry, settings.idAttribute());
        if (subject.isEmpty()) {
            throw new NamingException(
                    "%s has no %s; see quiesce.ldap.id-attribute".formatted(dn, settings.idAttribute()));
        }
        String name = values(entry, settings.nameAttribute()).stream()
                .filter(each -> DirectoryPerson.idOf(each).isPresent())
                .findFirst()
                .orElse("");
        DirectoryPerson person = new DirectoryPerson(
                SOURCE,
                subject,
                name,
                first(entry, "givenName"),
                first(entry, "sn"),
                first(entry, "mail"),
                // administrators maintain the addresses of a directory
                true,
                memberships(directory, dn, name),
                new LdapStanding(key -> first(entry, key)).evaluateAt(clock.instant()));
        return Optional.of(new Entry(new LdapName(dn), person));
    }

    /**
     * Queries each mapped group by its DN, so a group of the same name elsewhere grants nothing, and no size limit
     * applies.
     */
    private Memberships memberships(DirContext directory, String dn, String name) throws NamingException {
        Map<String, Set<String>> granted = new HashMap<>();
        Map<String, Set<String>> unanswered = new HashMap<>();
        for (Map.Entry<LdapName, Set<String>> group : mapping.entrySet()) {
            String key = group.getKey().toString().toLowerCase(Locale.ROOT);
            try {
                if (hasMember(directory, group.getKey(), dn, name)) {
                    granted.put(key, group.getValue());
                }
                missingGroups.remove(group.getKey());
            } catch (NameNotFoundException | PartialResultException elsewhere) {
                unanswered.put(key, group.getValue());
                if (missingGroups.add(group.getKey())) {
                    log.warn(
                            "The directory {} {}, which quiesce.sso.groups names. Its former members are not confirmed until that is corrected",
                            elsewhere instanceof PartialResultException
                                    ? "refers to another server for the group"
                                    : "has no group",
                            group.getKey());
                }
            }
        }
        return new Memberships(granted, unanswered);
    }

    /** @throws PartialResultException if the server refers to another one */
    private boolean hasMember(DirContext directory, LdapName group, String dn, String name) throws NamingException {
        // JNDI asks for a referral object as if it were an ordinary entry
        String filter = "(|(objectClass=referral)%s)".formatted(settings.groupFilter());
        NamingEnumeration<SearchResult> found = directory.search(
                group, filter, new Object[] {dn, name}, searchControls(SearchControls.OBJECT_SCOPE, "objectClass"));
        try {
            if (!found.hasMore()) {
                return false;
            }
            if (values(found.next(), "objectClass").stream().anyMatch("referral"::equalsIgnoreCase)) {
                throw new PartialResultException(group.toString());
            }
            return true;
        } finally {
            found.close();
        }
    }

    private <T> T connected(Search<T> search) {
        DirContext directory = null;
        try {
            String password = secrets.fetchFirstLine(settings.bindPassword(), "bind password");
            directory = connections.getContext(settings.bindDn(), password);
            T result = search.execute(directory);
            if (!"".equals(trouble.getAndSet(""))) {
                log.info("The directory {} is available again", settings.url());
            }
            return result;
        } catch (NamingException | org.springframework.ldap.NamingException | SecretUnavailableException e) {
            String why = why(e, directory == null);
            if (!why.equals(trouble.getAndSet(why))) {
                log.warn(
                        "The directory {} is not available, so only local accounts can use a password: {}",
                        settings.url(),
                        why);
            }
            throw unavailable();
        } finally {
            LdapUtils.closeContext(directory);
        }
    }

    private static RequestRefused unavailable() {
        return new RequestRefused(
                RequestRefused.Kind.UNAVAILABLE,
                "The directory is not available, so your password was not checked. Local accounts still work.");
    }

    private String why(Exception failure, boolean connecting) {
        if (connecting && failure instanceof org.springframework.ldap.AuthenticationException) {
            return "it refuses quiesce.ldap.bind-dn '%s' or its password".formatted(settings.bindDn());
        }
        if (failure instanceof NameNotFoundException) {
            return "it has no quiesce.ldap.user-base '%s'".formatted(userBase);
        }
        return String.valueOf(NestedExceptionUtils.getMostSpecificCause(failure).getMessage());
    }

    private static SearchControls searchControls(int scope, String... attributes) {
        return new SearchControls(scope, 0, 0, attributes, false, false);
    }

    private static List<SearchResult> all(NamingEnumeration<SearchResult> results) throws NamingException {
        List<SearchResult> all = new ArrayList<>();
        try {
            while (results.hasMore()) {
                all.add(results.next());
            }
        } catch (PartialResultException referrals) {
            // Active Directory ends each search of a whole domain with referrals, which are not followed
        } finally {
            results.close();
        }
        return all;
    }

    private static String first(SearchResult entry, String attribute) {
        return values(entry, attribute).stream().findFirst().orElse("");
    }

    /** Sorted, since a server may return them in any order. */
    private static List<String> values(SearchResult entry, String name) {
        Attribute attribute = entry.getAttributes().get(name);
        List<Object> values = new ArrayList<>();
        if (attribute != null) {
            LdapUtils.iterateAttributeValues(attribute, (any, value, index) -> values.add(value));
        }
        return values.stream()
                .map(value -> value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : value.toString())
                .sorted()
                .toList();
    }
}
