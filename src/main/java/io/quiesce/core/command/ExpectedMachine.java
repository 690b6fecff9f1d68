package io.quiesce.core.command;

/**
 * The machine for which a change is meant. The node compares it with itself, before the launch writes anything there.
 * An empty value is not compared.
 */
public record ExpectedMachine(String id, String name, String bootId) {
    public static final ExpectedMachine ANY = new ExpectedMachine("", "", "");

    /**
     * Shell lines that set {@code $id} to the machine's primary id: the stack's id, or else the operating system's. All
     * probes and the launch must read it the same way, or one machine would look like two.
     */
    public static final String READ_ID = """
            id=$(cat /etc/openvstorage_id 2>/dev/null)
            [ -n "$id" ] || id=$(cat /etc/machine-id 2>/dev/null)
            """;

    /** A shell line that sets {@code $boot} to the kernel's id of the current boot; empty on a system without one. */
    public static final String READ_BOOT_ID = "boot=$(cat /proc/sys/kernel/random/boot_id 2>/dev/null)\n";

    /** Returns one shell command that succeeds only on this machine. Like the probes, it ignores surrounding white space. */
    public String test() {
        return "(%s is() { [ -z \"$2\" ] || case \" $1 \" in *[[:space:]]\"$2\"[[:space:]]*) ;; *) false ;; esac; };"
                        .formatted((READ_ID + READ_BOOT_ID).replace("\n", "; "))
                + " is \"$id\" %s && is \"$(uname -n)\" %s && is \"$boot\" %s)"
                        .formatted(CommandLine.quote(id), CommandLine.quote(name), CommandLine.quote(bootId));
    }
}
