package io.quiesce.stacks.openvstorage.report;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps every known name of a cluster and its people to its placeholder in masked texts.
 *
 * <p>A name that is an {@linkplain OrdinaryWords ordinary word} is replaced only where the context shows it to be a
 * name, such as after {@code @}.
 */
final class MaskedNames {

    private static final String CLUSTER = "cluster";
    private static final int MIN_ID = 8;
    private static final int MIN_NAME_OF_A_PERSON = 3;
    private static final String BEGINNING = "(?<![\\p{L}\\p{N}])";
    private static final String END = "(?![\\p{L}\\p{N}])";

    private final UnaryOperator<String> maskAddress;
    private final List<String> vpools;
    private final Set<String> hosts = new LinkedHashSet<>();

    /** Placeholders by lower-case name, for everything except people. */
    private final Map<String, String> placeholders = new HashMap<>();
    /** Placeholders for texts that consist of one name only. */
    private final Map<String, String> whole = new HashMap<>();
    /** Maps each login, e-mail address and name of a person to the login. */
    private final Map<String, String> logins = new HashMap<>();
    /** Placeholders by login. They are numbered on first use, so a report does not reveal the number of users. */
    private final Map<String, String> people = new HashMap<>();

    /** Ids that are replaced even inside longer words. */
    private final Set<String> ids = new TreeSet<>();
    /** Names that are replaced as whole words, ignoring case. */
    private final Set<String> distinctive = new HashSet<>();
    /** First and last names. They are replaced as whole words, and only if the case matches. */
    private final Set<String> partsOfPeople = new LinkedHashSet<>();

    /** @param maskAddress returns the placeholder for an IP address */
    MaskedNames(Cluster cluster, Map<Target, NodeFacts> facts, KnownNames known, UnaryOperator<String> maskAddress) {
        this.maskAddress = maskAddress;
        this.vpools = cluster.vpools().stream().map(VPool::name).toList();
        int number = 0;
        for (Node node : cluster.nodes()) {
            number++;
            addNode(cluster, node, number, facts.get(new Target(cluster.name(), node.name())));
            addHost(known.hosts().getOrDefault(node.name(), ""), "node-" + number);
        }
        whole.put(lower(cluster.name()), CLUSTER);
        addIfDistinctive(cluster.name(), CLUSTER);
        for (int i = 0; i < vpools.size(); i++) {
            whole.putIfAbsent(lower(vpools.get(i)), "vpool-" + (i + 1));
            addIfDistinctive(vpools.get(i), "vpool-" + (i + 1));
        }
        int machine = 0;
        for (String name : new TreeSet<>(known.machines())) {
            machine++;
            addIfDistinctive(name, "vm-" + machine);
        }
        known.people().forEach(this::addPerson);
    }

    private void addNode(Cluster cluster, Node node, int number, @Nullable NodeFacts answer) {
        String mask = "node-" + number;
        whole.put(lower(node.name()), mask);
        addHost(node.name(), mask);
        addAlways(cluster.name() + "/" + node.name(), CLUSTER + "/" + mask);
        if (node.address().matches(".*[A-Za-z].*") && node.address().indexOf(':') < 0) {
            addHost(node.address(), mask);
        } else {
            addAddress(node.address());
        }
        if (answer != null) {
            addHost(answer.hostname(), mask);
            answer.machineId().ifPresent(id -> addId(id, "machine-" + number));
            answer.osId().ifPresent(id -> addId(id, "system-" + number));
        }
    }

    private void addAlways(String name, String mask) {
        placeholders.putIfAbsent(lower(name), mask);
        distinctive.add(lower(name));
    }

    private void addIfDistinctive(String name, String mask) {
        placeholders.putIfAbsent(lower(name), mask);
        if (OrdinaryWords.isDistinctive(name)) {
            distinctive.add(lower(name));
        }
    }

    /** Registers a host name. Its short name and its domain are registered too, because each may appear alone. */
    private void addHost(String name, String mask) {
        if (name.isEmpty()) {
            return;
        }
        int dot = name.indexOf('.');
        addHostName(name, mask);
        if (dot > 0) {
            addHostName(name.substring(0, dot), mask);
            // a one-word domain such as "local" is also an ordinary word, so it is not masked
            if (name.indexOf('.', dot + 1) > 0) {
                addAlways(name.substring(dot + 1), "example.invalid");
            }
        }
    }

    /** Masks even very short host names, because reports are about nodes. */
    private void addHostName(String name, String mask) {
        placeholders.putIfAbsent(lower(name), mask);
        hosts.add(lower(name));
        if (!OrdinaryWords.has(name)) {
            distinctive.add(lower(name));
        }
    }

    /** Registers an address with "_" and "-" for its dots, as host names and announcements spell it. */
    private void addAddress(String ip) {
        String masked = maskAddress.apply(ip);
        for (String separator : List.of("_", "-")) {
            addAlways(ip.replace(".", separator), masked.replace(".", separator));
        }
    }

    /** Registers an id. A long id is also replaced inside other words, such as the id of a storagedriver. */
    private void addId(String id, String mask) {
        addAlways(id, mask);
        if (id.length() >= MIN_ID) {
            ids.add(lower(id));
        }
    }

    private void addPerson(PersonToMask person) {
        String fullName = (person.firstName() + " " + person.lastName()).strip();
        addAlias(person.login(), person, OrdinaryWords.isDistinctive(person.login()));
        addAlias(person.email(), person, true);
        addAlias(fullName, person, fullName.contains(" "));
        for (String part : fullName.split("\\s+")) {
            if (part.length() >= MIN_NAME_OF_A_PERSON
                    && Character.isUpperCase(part.codePointAt(0))
                    && !OrdinaryWords.has(part)) {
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

    /** Returns the regular expressions that find the names, the most reliable first. */
    List<String> patterns() {
        List<String> patterns = new ArrayList<>();
        if (!ids.isEmpty()) {
            patterns.add(oneOf(ids));
        }
        distinctive.removeAll(ids);
        patterns.add(BEGINNING + oneOf(distinctive) + END);
        if (!partsOfPeople.isEmpty()) {
            patterns.add("(?-iu:" + BEGINNING + oneOf(partsOfPeople) + END + ")");
        }
        patterns.add("(?<=@)" + oneOf(hosts) + END);
        if (!vpools.isEmpty()) {
            String anId = Stream.concat(ids.stream().map(Pattern::quote), Stream.of(Mask.MACHINE_ID, "/" + Mask.UUID))
                    .collect(Collectors.joining("|"));
            patterns.add("(?<=volumedriver_|dtl_|/mnt/|vPool )" + oneOf(vpools) + END);
            patterns.add(BEGINNING + oneOf(vpools) + "(?=" + anId + ")");
        }
        return patterns;
    }

    /** Returns a lookbehind for the prefix of a node id: the vPool in a storagedriver id, or "ovs_" in a queue name. */
    String beforeAnId() {
        List<String> all = new ArrayList<>(vpools);
        all.add("ovs_");
        return "(?<=" + BEGINNING + oneOf(all) + ")";
    }

    /** Builds an alternation that tests common prefixes once. Logs are long, and there may be a thousand names. */
    static String oneOf(Collection<String> names) {
        String beginning = names.stream().reduce(MaskedNames::commonPrefix).orElse("");
        Map<Integer, List<String>> ends = names.stream()
                .map(name -> name.substring(beginning.length()))
                .filter(end -> !end.isEmpty())
                .collect(Collectors.groupingBy(end -> end.codePointAt(0), TreeMap::new, Collectors.toList()));
        String quoted = beginning.isEmpty() ? "" : Pattern.quote(beginning);
        String rest = ends.values().stream().map(MaskedNames::oneOf).collect(Collectors.joining("|", "(?:", ")"));
        String optional = names.contains(beginning) ? "?" : "";
        return ends.isEmpty() ? quoted : quoted + rest + optional;
    }

    private static String commonPrefix(String one, String other) {
        int length = 0;
        while (length < Math.min(one.length(), other.length())
                && one.codePointAt(length) == other.codePointAt(length)) {
            length += Character.charCount(one.codePointAt(length));
        }
        return one.substring(0, length);
    }

    Optional<String> whole(String text) {
        return Optional.ofNullable(whole.get(lower(text)));
    }

    /** Returns the placeholder for a name that one of the {@link #patterns} matched. */
    String of(String match) {
        String placeholder = placeholders.get(lower(match));
        return placeholder == null ? person(logins.getOrDefault(lower(match), match)) : placeholder;
    }

    String person(String login) {
        int next = people.size() + 1;
        return people.computeIfAbsent(lower(login), first -> "person-" + next);
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
