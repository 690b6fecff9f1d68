package io.quiesce.runbooks.folder;

import java.util.Map;

/**
 * A runbook with all that it needs.
 *
 * @param files only those of its files that are in the watched folder
 * @param isMadeFromScripts whether the folder has scripts of its stack, and no diagram for it
 */
public record FolderRunbook(Runbook runbook, Map<String, String> files, boolean isMadeFromScripts) {}
