package io.quiesce.web.history;

/**
 * A diagram in one of its versions.
 *
 * @param id the engine's id of the definition
 * @param deploymentDeleted whether the definition is gone; {@code name} is then its key, and {@code version} may be 0
 */
public record RunbookVersion(String id, String key, String name, int version, boolean deploymentDeleted) {

    public RunbookVersion(String id, String key, String name, int version) {
        this(id, key, name, version, false);
    }

    /** Returns the version for people; empty if it is no longer known. */
    public String versionText() {
        return version == 0 ? "" : String.valueOf(version);
    }
}
