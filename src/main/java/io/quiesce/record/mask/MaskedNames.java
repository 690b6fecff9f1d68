package io.quiesce.record.mask;

import static io.quiesce.record.mask.NamePatterns.BEGINNING;
import static io.quiesce.record.mask.NamePatterns.END;
import static io.quiesce.record.mask.NamePatterns.oneOf;

import io.quiesce.record.mask.Mask.Replacement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Collects the names that a {@link Mask} replaces. A name keeps the first alias that it gets. Not thread-safe. */
public final class MaskedNames {

    /** Who reads the masked texts. */
    public enum Audience {
        /**
         * All names of a host share one alias. An ordinary word is replaced where its context shows it to be a name.
         */
        PEOPLE,
        /**
         * Aliases keep a name's domain and upper case. An ordinary word stays everywhere: replacing each
         * {@code master} would destroy a keyword, and replacing only some would make two hosts of one.
         */
        PARSERS
    }

    private static final int MIN_ID = 8;
    private static final int MIN_NAME_OF_A_PERSON = 3;

    /** Shorter names also occur as parts of commands and paths. */
    private static final int MIN_NAME = 4;

    /** Bounds the memory that a flood of output can take. */
    private static final int MAX_NAMES = 100_000;

    private final boolean forParsers;
    private final Set<String> words;
    private final Aliases aliases = new Aliases();
    private final Set<String> hosts = new LinkedHashSet<>();
    private final Map<String, UnaryOperator<String>> ofStacks = new LinkedHashMap<>();

    /** Placeholders by lower-case name, for everything except people. */
    private final Map<String, String> placeholders = new HashMap<>();
    /** Placeholders for texts that consist of one name only. */
    private final Map<String, String> whole = new HashMap<>();
    /** Maps each login, e-mail address and name of a person to the login. */
    private final Map<String, String> logins = new HashMap<>();

    /** Ids that are replaced even inside longer words. */
    private final Set<String> ids = new TreeSet<>();
    /** Names that are replaced as whole words, ignoring case. */
    private final Set<String> distinctive = new HashSet<>();
    /** First and last names. They are replaced as whole words, and only if the case matches. */
    private final Set<String> partsOfPeople = new LinkedHashSet<>();

    /** @param words further ordinary words, in lower case; see {@link StackNames#words} */
    public MaskedNames(Audience audience, Set<String> words) {
        this.forParsers = audience == Audience.PARSERS;
        this.words = Set.copyOf(words);
    }

    /** Whether the name is an ordinary word, which identifies nobody. */
    public boolean isWord(String name) {
        return OrdinaryWords.has(name)
                || words.contains(lower(name))
                || (forParsers && (name.length() < 2 || name.codePoints().noneMatch(Character::isLetter)));
    }

    private boolean isDistinctive(String name) {
        boolean numbered = name.chars().anyMatch(Character::isDigit);
        return !isWord(name) && (forParsers || name.length() >= (numbered ? MIN_NAME - 1 : MIN_NAME));
    }

    /** Adds a name with the next alias of its kind, such as {@code vm-3}, and returns that alias. */
    public String add(String kind, String name) {
        String alias = aliases.numbered(kind + "-%d", name);
        addIfDistinctive(name, alias);
        return alias;
    }

    public void addIfDistinctive(String name, String alias) {
        put(name, alias, isDistinctive(name));
    }

    public void addAlways(String name, String alias) {
        put(name, alias, true);
    }

    /** Replaces a text that is just this name, even if it is an ordinary word. */
    public void addWhole(String name, String alias) {
        whole.putIfAbsent(lower(name), alias);
    }

    private void put(String name, String alias, boolean isDistinctive) {
        if (placeholders.size() >= MAX_NAMES) {
            throw new IllegalStateException("there are more than %d names to mask".formatted(MAX_NAMES));
        }
        placeholders.putIfAbsent(lower(name), alias);
        if (isDistinctive && !name.isBlank()) {
            distinctive.add(lower(name));
        }
    }

    /** Adds a host by name or address. Its alias has no hyphen, for which some programs would print quotes. */
    public void addHost(String name) {
        addHost(name, isAddress(name) ? name : hostAlias(name.split("\\.", 2)[0]));
    }

    /** Adds a host by name or address. Its short name and its domain are added too, because each may appear alone. */
    public void addHost(String name, String alias) {
        if (isAddress(name)) {
            addAddress(name);
            return;
        }
        String[] parts = name.split("\\.", 2);
        addHostName(parts[0], alias);
        if (parts.length > 1) {
            addHostName(name, forParsers ? qualifiedAlias(parts[0], parts[1]) : alias);
            // a one-word domain such as "local" is also an ordinary word, so it is not masked
            if (parts[1].contains(".")) {
                addAlways(parts[1], forParsers ? domainAlias(parts[1]) : "example.invalid");
            }
        }
    }

    /** Masks even very short host names, because reports are about nodes. */
    private void addHostName(String name, String alias) {
        if (!name.isEmpty()) {
            put(name, alias, !isWord(name));
            hosts.add(lower(name));
        }
    }

    private static boolean isAddress(String name) {
        return name.contains(":") || name.matches("\\d+(\\.\\d+){3}");
    }

    /** Registers an address with "_" and "-" for its dots, as host names and announcements spell it. */
    private void addAddress(String ip) {
        String masked = aliases.inForm(ip.contains(":") ? MaskedForm.IPV6 : MaskedForm.IPV4, ip);
        for (String separator : List.of("_", "-")) {
            addAlways(ip.replace(".", separator), masked.replace(".", separator));
        }
    }

    /**
     * Adds an id. A long id is also replaced inside other words.
     *
     * @param format the alias, which may have a place for a number
     */
    public void addId(String id, String format) {
        addAlways(id, aliases.numbered(format, id));
        if (id.length() >= MIN_ID) {
            ids.add(lower(id));
        }
    }

    /** Returns an expression for the long ids that were added. */
    public String anyId() {
        return oneOf(ids);
    }

    /** Also replaces the added names that this expression finds. It must have no capturing group. */
    public void addContext(String regex) {
        ofStacks.put(regex, this::alias);
    }

    /** Replaces whatever this expression finds by a numbered alias. It must have no capturing group. */
    public void addForm(String regex, String format) {
        ofStacks.put(regex, value -> aliases.numbered(format, value));
    }

    public void addPerson(PersonToMask person) {
        String fullName = (person.firstName() + " " + person.lastName()).strip();
        addAlias(person.login(), person, isDistinctive(person.login()));
        addAlias(person.email(), person, true);
        addAlias(fullName, person, fullName.contains(" "));
        for (String part : fullName.split("\\s+")) {
            if (part.length() >= MIN_NAME_OF_A_PERSON && Character.isUpperCase(part.codePointAt(0)) && !isWord(part)) {
                addAlias(part, person, false);
                partsOfPeople.add(part);
            }
        }
    }

    private void addAlias(String name, PersonToMask person, boolean isDistinctive) {
        if (name.isBlank()) {
            return;
        }
        // a name that two people share gets a placeholder of its own
        logins.merge(lower(name), person.login(), (one, other) -> one.equals(other) ? one : lower(name));
        if (isDistinctive) {
            distinctive.add(lower(name));
        }
    }

    /** Returns what to replace, the most reliable first. */
    List<Replacement> replacements() {
        List<Replacement> all = new ArrayList<>();
        all.add(new Replacement(anyId(), this::alias));
        all.add(new Replacement(
                NamePatterns.ISCSI_NAME, name -> aliases.numbered("iqn.2000-01.invalid:name-%d", name)));
        if (forParsers) {
            all.add(new Replacement(NamePatterns.MAIL_ADDRESS, this::mailAlias));
            all.add(new Replacement(NamePatterns.DNS_NAME, this::dnsAlias));
        }
        all.add(new Replacement(BEGINNING + oneOf(distinctive) + END, this::alias));
        all.add(new Replacement("(?-iu:" + BEGINNING + oneOf(partsOfPeople) + END + ")", this::alias));
        all.add(new Replacement(forParsers ? hostInsideWord() : "(?<=@)" + oneOf(hosts) + END, this::alias));
        ofStacks.forEach((regex, alias) -> all.add(new Replacement(regex, alias)));
        for (MaskedForm form : MaskedForm.values()) {
            all.add(new Replacement(form.regex, value -> aliases.inForm(form, value)));
        }
        return all;
    }

    /** Sites name things after hosts, as in {@code paris01dg}. A long, numbered name is never there by chance. */
    private String hostInsideWord() {
        return oneOf(hosts.stream()
                        .filter(host -> host.matches("(?=.*[g-z])(?=.*\\d).{6,}") && !isWord(host))
                        .toList()) + "(?!\\d)";
    }

    Optional<String> whole(String text) {
        return Optional.ofNullable(whole.get(lower(text)));
    }

    private String alias(String name) {
        String alias = placeholders.get(lower(name));
        return alias == null ? person(logins.getOrDefault(lower(name), name)) : inCaseOf(name, alias);
    }

    /** Also for {@code rabbit@host.domain} and the like, whose parts keep the aliases that they have elsewhere. */
    private String mailAlias(String address) {
        String[] parts = address.split("@", 2);
        return logins.containsKey(lower(address))
                ? alias(address)
                : (isWord(parts[0]) ? parts[0] : alias(parts[0])) + "@" + dnsAlias(parts[1]);
    }

    private String dnsAlias(String name) {
        if (placeholders.containsKey(lower(name))) {
            return alias(name);
        }
        String[] parts = name.split("\\.", 2);
        boolean hasHost = parts[1].contains(".") || hosts.contains(lower(parts[0]));
        return inCaseOf(name, hasHost ? qualifiedAlias(parts[0], parts[1]) : domainAlias(name));
    }

    private String qualifiedAlias(String host, String domain) {
        return hostAlias(host) + "." + domainAlias(domain);
    }

    private String hostAlias(String name) {
        return isWord(name)
                ? name
                : Objects.requireNonNullElseGet(
                        placeholders.get(lower(name)), () -> aliases.numbered("anonhost%d", name));
    }

    private String domainAlias(String domain) {
        return aliases.numbered("domain%d.invalid", domain);
    }

    private String inCaseOf(String name, String alias) {
        boolean isUpperCase = name.equals(name.toUpperCase(Locale.ROOT)) && !name.equals(lower(name));
        return forParsers && isUpperCase ? alias.toUpperCase(Locale.ROOT) : alias;
    }

    /** People are numbered on first use, so a file does not reveal the number of users. */
    String person(String login) {
        return aliases.numbered("person-%d", login);
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
