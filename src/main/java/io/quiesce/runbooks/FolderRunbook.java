package io.quiesce.runbooks;

import java.util.Map;

/**
 * A runbook in the folder.
 *
 * @param runbook the runbook with all files that it needs
 * @param files only those of its files that are in the folder
 */
record FolderRunbook(Runbook runbook, Map<String, String> files) {}
