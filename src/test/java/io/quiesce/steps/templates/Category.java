package io.quiesce.steps.templates;

import java.util.Locale;

/** A heading of the Modeler's list of templates, in the order in which it shows them. */
enum Category {
    SHARED("Shared"),
    CEPH("Ceph"),
    OPEN_VSTORAGE("Open vStorage"),
    VERITAS("Veritas"),
    /** The parts of shared phases. An editor calls the phase instead. */
    INTERNALS("Internals");

    private final String label;

    Category(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }

    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The Modeler lists categories in the order in which it loads their files. */
    String file() {
        return "%d-%s.json".formatted(ordinal() + 1, id());
    }
}
