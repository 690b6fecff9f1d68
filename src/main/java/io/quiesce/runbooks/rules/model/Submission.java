package io.quiesce.runbooks.rules.model;

import io.quiesce.runbooks.files.FileText;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The files submitted for one deployment, by resource name. The rules refuse a submission with a tenant. */
public record Submission(Map<String, FileText> files, Optional<String> tenant) {

    public Submission {
        files = Collections.unmodifiableMap(new TreeMap<>(files));
    }
}
