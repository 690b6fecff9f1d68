package io.quiesce.web.overview;

import java.util.List;

/**
 * The beginning of a list.
 *
 * @param more the number of omitted entries
 */
record ListHead<T>(List<T> first, long more) {

    ListHead {
        first = List.copyOf(first);
    }

    public long total() {
        return first.size() + more;
    }

    public boolean isEmpty() {
        return first.isEmpty();
    }
}
