package io.quiesce.scenario.openvstorage;

import io.quiesce.runbooks.folder.HarmlessEdits;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.rules.Edit;
import io.quiesce.runbooks.rules.Edit.Place;
import io.quiesce.runbooks.rules.HarmfulEdits;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** <i>Open vStorage: shut down environment</i> as editors have changed it, under an id of its own. */
public final class EditedShutdown {

    public static final String ID = "open-vstorage-shutdown-edited";

    private static final String FILE = "processes/open-vstorage-shutdown.bpmn";

    /** These kinds of edit can be combined. None adds a question or wait that would stall a test. */
    private static final List<String> HARMLESS = List.of(
            "another name",
            "another name of a question",
            "documentation",
            "another id of a question",
            "another id of a step",
            "a due date",
            "another limit",
            "a further look before a phase",
            "a further look before an approval",
            "a gateway that only joins",
            "a look beside a phase",
            "a step in a sub-process of its own",
            "a command that acts after the approval");

    private EditedShutdown() {}

    /** With harmless changes of many kinds at once. */
    public static Map<String, String> harmlessly() {
        Map<String, String> resources = Shipped.runbook("open-vstorage-shutdown");
        for (String kind : HARMLESS) {
            resources = first(kind, HarmlessEdits.of(new Place(resources, FILE)));
        }
        return named(resources);
    }

    /** Removes the phase that powers off the extra nodes. The rules cannot tell it from the masters' phase. */
    public static Map<String, String> withoutExtras() {
        return named(first(
                "a phase taken out",
                HarmfulEdits.of(new Place(Shipped.runbook("open-vstorage-shutdown"), FILE))
                        .filter(edit -> edit.toString().endsWith("power-off-nodes"))));
    }

    private static Map<String, String> first(String kind, Stream<Edit> edits) {
        return edits.filter(edit -> edit.kind().equals(kind))
                .findFirst()
                .orElseThrow(() -> new AssertionError("nowhere: " + kind))
                .resources()
                .get();
    }

    private static Map<String, String> named(Map<String, String> resources) {
        Map<String, String> named = new TreeMap<>(resources);
        named.computeIfPresent(
                FILE, (file, text) -> text.replace("id=\"open-vstorage-shutdown\"", "id=\"" + ID + "\""));
        return named;
    }
}
