package io.quiesce.runbooks.folder;

import java.util.Map;

/** A runbook with all that it needs. {@code files} holds only those of its files that are in the watched folder. */
public record FolderRunbook(Runbook runbook, Map<String, String> files) {}
