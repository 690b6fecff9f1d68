package io.quiesce.web.pages;

import io.quiesce.runbooks.deploy.DeployedFile;
import io.quiesce.runbooks.deploy.DeployedVersion;
import io.quiesce.runbooks.release.EditedRunbooks;
import io.quiesce.runbooks.release.RunbookVersions.Standing;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A version of a runbook, as the pages show it.
 *
 * @param edit its entry on the page of releases; null if it is shipped or no longer in use
 */
record VersionView(
        DeployedVersion version, List<DeployedFile> files, Standing standing, EditedRunbooks.@Nullable Edit edit) {

    public List<String> ownFiles() {
        return paths(DeployedFile::isOwn);
    }

    public List<String> outdatedFiles() {
        return paths(file -> file.status() == DeployedFile.Status.OUTDATED);
    }

    private List<String> paths(Predicate<DeployedFile> filter) {
        return files.stream()
                .filter(filter)
                .map(each -> each.file().path())
                .distinct()
                .toList();
    }

    /** Sums up how it differs from the shipped runbook. */
    public String changes() {
        int edited = ownFiles().size();
        if (edited == 0) {
            return outdatedFiles().isEmpty() ? "As shipped" : "As shipped earlier";
        }
        return edited == 1 ? "1 edited file" : edited + " edited files";
    }

    public String release() {
        return switch (standing) {
            case SHIPPED -> "Not needed";
            case RELEASED -> "Released";
            case UNRELEASED ->
                edit != null && edit.clusters().isEmpty() ? "Not released (no cluster requires it)" : "Not released";
        };
    }

    /** Returns the clusters and sites that refuse it until it is released. */
    public List<String> blockedOn() {
        return edit != null && standing == Standing.UNRELEASED ? edit.clusters() : List.of();
    }

    public String label(DeployedFile file) {
        return switch (file.status()) {
            case SHIPPED -> "As shipped";
            case OUTDATED -> "Outdated";
            case EDITED -> "Edited";
            case ADDED -> "Added";
        };
    }
}
