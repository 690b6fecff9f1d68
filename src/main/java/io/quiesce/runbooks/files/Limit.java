package io.quiesce.runbooks.files;

import java.util.Locale;

/** The limits of diagrams, forms and scripts. {@code docs/guarantees.md} states each of them. */
public enum Limit {
    FILES(500, "files", true),
    BYTES(20 * 1024 * 1024, "bytes", true),
    FILE_BYTES(5 * 1024 * 1024, "bytes in one diagram or form", false),
    SCRIPT_BYTES(256 * 1024, "bytes of a script and what it uses", false),
    SCRIPT_FILES(40, "files of a script and what it uses", false),
    PROCESSES(200, "processes", true),
    FLOW_NODES(4_000, "tasks, events and gateways", true),
    XML_NODES(250_000, "XML elements and attributes", true),
    XML_DEPTH(256, "levels of nested XML elements", false),
    JSON_VALUES(250_000, "values in forms", true),
    JSON_DEPTH(512, "levels of nested JSON objects and arrays", false),
    EXPRESSION_CHARACTERS(500_000, "characters in texts with expressions", true),
    EXPRESSION_TOKENS(2_000, "words and symbols in one text with an expression", false),
    EXPRESSION_DEPTH(20, "levels of nested brackets in one expression", false);

    private final int max;
    private final String unit;
    private final boolean isTotal;

    /** @param isTotal whether the files of a deployment count together; otherwise the highest value counts */
    Limit(int max, String unit, boolean isTotal) {
        this.max = max;
        this.unit = unit;
        this.isTotal = isTotal;
    }

    public int max() {
        return max;
    }

    boolean isTotal() {
        return isTotal;
    }

    /** Returns the limit in words, such as "500 files". */
    public String text() {
        return describe(max);
    }

    String describe(long count) {
        return String.format(Locale.ROOT, "%,d %s", count, unit);
    }
}
