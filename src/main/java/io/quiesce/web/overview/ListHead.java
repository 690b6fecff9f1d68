package io.quiesce.web.overview;

import java.util.List;

/**
 * The beginning of a list.
 *
 * @param more how many there are beyond it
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
