package io.quiesce.stacks.openvstorage.node;

/** Where a release keeps its configuration; it decides the commands. */
public enum ReleaseEra {
    /** 2.6: JSON and ini files under {@code /opt/OpenvStorage/config}. */
    CONFIG_FILES,
    /** 2.7 and later: a configuration store in Arakoon. */
    CONFIG_STORE,
    /** Neither was found: no command can be chosen. */
    UNKNOWN
}
