package io.quiesce.inventory.yaml;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.util.PatternMatchUtils;
import org.yaml.snakeyaml.nodes.Node;

/**
 * What the {@code stack.yml} beside a stack's scripts says.
 *
 * @param title the name of the stack for people; empty if the file gives none
 * @param packages patterns for the names of the stack's own packages
 * @param groups the role for each Ansible group that is customary for the stack
 * @param dataChecks the file names of the checks whose warnings are about clients, guests or unflushed data
 * @param preflight the checks for each plan that takes hosts out of service
 * @param transients the objects of status checks that maintenance causes for a while; the final check only notes them
 * @param tolerated see {@link io.quiesce.core.facts.WarningKinds}
 * @param passing likewise; empty if the file lacks the key
 * @param units patterns for the systemd units that the runbooks start and wait for after a boot
 * @param rollingRestart whether the scripts {@code stop} and {@code start} may restart one node of a working cluster
 */
public record StackFile(
        Optional<String> title,
        List<String> packages,
        Map<String, String> groups,
        List<String> dataChecks,
        List<Preflight> preflight,
        List<String> transients,
        List<String> tolerated,
        Optional<List<String>> passing,
        List<String> units,
        boolean rollingRestart) {

    /**
     * @param script a file name in the stack's folder
     * @param asksEvery whether each host that is taken out of service gives a result; otherwise one node speaks for the
     *     cluster
     */
    public record Preflight(String name, String script, boolean asksEvery) {}

    public static final StackFile EMPTY = new StackFile(
            Optional.empty(),
            List.of(),
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            List.of(),
            true);

    private static final int MAX_PREFLIGHT = 10;
    private static final String EXPECTED_SCRIPT = "the file name of a script, without its folder";

    /** A title becomes a part of diagrams, so it has nothing that XML or the engine would interpret. */
    private static final Pattern TITLE = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N} ._+/()-]{0,39}");

    private static final String EXPECTED_TITLE = "a name of up to 40 letters, digits, spaces and ._+/()-";
    private static final Pattern PACKAGE = Pattern.compile("[\\w*?][\\w*?.+-]{0,99}");
    private static final String EXPECTED_PACKAGE = "the name of a package, which may contain * and ?";

    private static final Pattern UNIT = Pattern.compile("\\w[\\w*@.-]{0,99}");
    private static final String EXPECTED_UNIT =
            "the name of a systemd unit, which may contain * after its first letter";

    /** @throws IllegalArgumentException if the text has faults; the message names each with its line */
    public static StackFile read(String text) {
        List<InventoryFault> faults = new ArrayList<>();
        Optional<Node> tree = text.lines().allMatch(line -> line.matches("\\s*(#.*)?"))
                ? Optional.empty()
                : InventoryFile.tree(text, faults);
        StackFile file = tree.map(node -> of(new YamlValue(YamlValue.ROOT, node, faults)))
                .orElse(EMPTY);
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(
                    faults.stream().limit(10).map(InventoryFault::toString).collect(Collectors.joining(". ")));
        }
        return file;
    }

    public boolean startsUnit(String unit) {
        return units.stream().anyMatch(pattern -> PatternMatchUtils.simpleMatch(pattern, unit));
    }

    private static StackFile of(YamlValue root) {
        Fields fields = root.fields(
                "title",
                "packages",
                "groups",
                "data-checks",
                "preflight",
                "transient",
                "tolerated",
                "passing",
                "units",
                "rolling-restart");
        Optional<String> title = fields.get("title").flatMap(at -> at.text(EXPECTED_TITLE, TITLE.asMatchPredicate()));
        Map<String, String> roles = new LinkedHashMap<>();
        fields.get("groups")
                .ifPresent(groups -> groups.entries("a map of Ansible groups to roles")
                        .forEach((group, role) -> role.text("a role").ifPresent(name -> roles.put(group, name))));
        List<String> packages = fields.get("packages").stream()
                .flatMap(list -> list.items("a list of packages").stream())
                .flatMap(item -> item.text(EXPECTED_PACKAGE, PACKAGE.asMatchPredicate()).stream())
                .toList();
        List<String> dataChecks = fields.get("data-checks").stream()
                .flatMap(list -> list.items("a list of scripts").stream())
                .flatMap(item -> script(item).stream())
                .toList();
        return new StackFile(
                title,
                packages,
                Collections.unmodifiableMap(roles),
                dataChecks,
                fields.get("preflight").map(StackFile::preflight).orElse(List.of()),
                fields.get("transient").stream()
                        .flatMap(list -> list.items("a list of objects").stream())
                        .flatMap(item -> item.text("the name of an object of a check").stream())
                        .toList(),
                fields.get("tolerated").map(WarningNames::read).orElse(List.of()),
                fields.get("passing").map(WarningNames::readPatterns),
                fields.get("units").stream()
                        .flatMap(list -> list.items("a list of units").stream())
                        .flatMap(item -> item.text(EXPECTED_UNIT, UNIT.asMatchPredicate()).stream())
                        .toList(),
                fields.get("rolling-restart").flatMap(YamlValue::flag).orElse(true));
    }

    private static List<Preflight> preflight(YamlValue list) {
        List<YamlValue> items = list.items("a list of checks, each with name and script");
        if (items.size() > MAX_PREFLIGHT) {
            list.reportFault(items.size() + " checks", MAX_PREFLIGHT + " at most");
        }
        Map<String, Preflight> byName = new LinkedHashMap<>();
        for (YamlValue item : items) {
            Fields fields = item.fields("name", "script", "ask");
            Optional<String> name = fields.require("name", EXPECTED_TITLE)
                    .flatMap(at -> at.text(EXPECTED_TITLE, TITLE.asMatchPredicate()));
            Optional<String> script = fields.require("script", EXPECTED_SCRIPT).flatMap(StackFile::script);
            String ask = fields.get("ask")
                    .flatMap(at -> at.text("every or first", word -> word.matches("every|first")))
                    .orElse("every");
            if (name.isPresent()
                    && script.isPresent()
                    && byName.put(name.get(), new Preflight(name.get(), script.get(), ask.equals("every"))) != null) {
                fields.reportFault("name", YamlValue.quoted(name.get()) + " for the second time", "each name once");
            }
        }
        return List.copyOf(byName.values());
    }

    private static Optional<String> script(YamlValue at) {
        return at.text(EXPECTED_SCRIPT, name -> name.matches("[\\w.-]+"));
    }
}
