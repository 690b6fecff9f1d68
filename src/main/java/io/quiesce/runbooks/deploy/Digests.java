package io.quiesce.runbooks.deploy;

import io.quiesce.core.facts.Canonical;
import java.util.Map;
import java.util.TreeMap;

/**
 * The digests that show whether a runbook in a folder has changed.
 *
 * @param files covers the runbook's files in the folder itself
 * @param content covers the whole deployment, with files from elsewhere and the inventory's lists in the forms
 */
record Digests(String files, String content) {

    /** The digest of some files, by their names and contents. */
    static String digestFiles(Map<String, String> files) {
        Canonical all = new Canonical(String.valueOf(files.size()));
        new TreeMap<>(files).forEach((name, text) -> all.add(name).add(text));
        return all.sha256();
    }
}
