package io.quiesce.record.results;

/**
 * A column of a {@link ResultTable}.
 *
 * @param key names its cell in each row, and its detail in the audit log
 */
public record ResultColumn(String key, String label, ColumnType type) {

    /** How a page shows the cells. */
    public enum ColumnType {
        TEXT,
        /** An instant in ISO 8601. */
        TIME
    }

    public static ResultColumn text(String key, String label) {
        return new ResultColumn(key, label, ColumnType.TEXT);
    }

    public static ResultColumn time(String key, String label) {
        return new ResultColumn(key, label, ColumnType.TIME);
    }
}
