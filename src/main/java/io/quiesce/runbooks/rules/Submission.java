package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.files.FileText;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The files submitted for one deployment.
 *
 * @param files the contents, by resource name
 * @param tenant the tenant id; the rules require it to be empty
 */
public record Submission(Map<String, FileText> files, Optional<String> tenant) {

    public Submission {
        files = Collections.unmodifiableMap(new TreeMap<>(files));
    }
}
