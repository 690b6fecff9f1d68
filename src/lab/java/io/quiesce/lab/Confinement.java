package io.quiesce.lab;

/** Whether a command runs in a kernel sandbox, which denies it the programs and files of the real host. */
enum Confinement {
    /** A plain command line. In the sandbox, {@code ps} could not find it after a restart of the lab. */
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
