package io.quiesce.lab;

/** Whether the kernel keeps a command from the programs and files of this machine. */
enum Confinement {
    /** A plain command line. Confined, it could not be found by {@code ps} after a restart of the lab. */
    NONE,
    /** A Python script. The nodes' Python has guards of its own. */
    IF_POSSIBLE,
    /** Any other script. It is refused if the kernel cannot confine it. */
    REQUIRED;

    static Confinement of(String line) {
        if (!line.contains("quiesce_script=; eval ")) {
            return NONE;
        }
        return line.contains("; python3 \"$quiesce_script\"") ? IF_POSSIBLE : REQUIRED;
    }
}
