package io.quiesce.core.facts;

import java.util.List;
import org.apache.commons.codec.digest.DigestUtils;

/** Joins strings with length prefixes, so that different sequences never give the same text. Not thread-safe. */
public final class Canonical {

    private final StringBuilder text = new StringBuilder();

    public Canonical(String first) {
        add(first);
    }

    public Canonical add(String value) {
        text.append(value.length()).append(':').append(value).append('\n');
        return this;
    }

    /** Adds the list's name, size and values. */
    public Canonical list(String name, List<String> values) {
        add(name).add(String.valueOf(values.size()));
        values.forEach(this::add);
        return this;
    }

    /** The fingerprint of what was added so far: SHA-256 in lower-case hexadecimal. */
    public String sha256() {
        return DigestUtils.sha256Hex(text.toString());
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
