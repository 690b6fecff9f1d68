package io.quiesce.runbooks.rules.model;

import io.quiesce.runbooks.files.FileText;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The files submitted for one deployment, by resource name. The rules refuse a submission with a tenant.
 *
 * @param unedited the names of the diagrams that are exactly as Quiesce ships them
 */
public record Submission(Map<String, FileText> files, Optional<String> tenant, Set<String> unedited) {

    public Submission(Map<String, FileText> files, Optional<String> tenant) {
        this(files, tenant, Set.of());
    }

    public Submission {
        unedited = Set.copyOf(unedited);
        files = Collections.unmodifiableMap(new TreeMap<>(files));
    }
}
