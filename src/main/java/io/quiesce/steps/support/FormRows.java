package io.quiesce.steps.support;

import java.util.List;

/** Limits the length of the tables in forms. */
public final class FormRows {

    static final int MAX_ROWS = 200;

    private FormRows() {}

    /** Returns the rows that a form has room for. */
    public static <T> List<T> first(List<T> rows) {
        return rows.stream().limit(MAX_ROWS).toList();
    }
}
