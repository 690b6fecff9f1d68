package io.quiesce.record.results;

import io.quiesce.core.basics.SecretMask;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What was seen of one thing, such as a volume.
 *
 * @param key identifies the thing within its table
 * @param node empty if it is unknown
 * @param text the row as one sentence, for the audit log
 * @param cells by the key of their column; a value that is unknown is the empty text
 */
public record ResultRow(String key, String node, boolean ok, String text, Map<String, String> cells) {

    public ResultRow {
        cells = Collections.unmodifiableMap(new TreeMap<>(cells));
    }

    public String cell(String column) {
        return cells.getOrDefault(column, "");
    }

    ResultRow withoutSecrets() {
        Map<String, String> masked = new TreeMap<>(cells);
        masked.replaceAll((column, value) -> SecretMask.KNOWN.hide(value));
        return new ResultRow(key, node, ok, SecretMask.KNOWN.hide(text), masked);
    }
}
