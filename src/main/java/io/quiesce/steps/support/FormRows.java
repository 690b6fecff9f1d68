package io.quiesce.steps.support;

import java.util.List;

/** Limits the length of the tables in forms. */
public final class FormRows {

    static final int MOST = 200;

    private FormRows() {}

    /** Returns the rows that a form has room for. */
    public static <T> List<T> first(List<T> rows) {
        return rows.stream().limit(MOST).toList();
    }
}
