package io.quiesce.support;

/**
 * The tags that take a test out of {@code mvn verify}. Each names a part of {@code mvn -Psystem verify}, except
 * {@link #SIMULATION}. A test has at most one, not counting {@link #STORIES}.
 */
public final class Part {

    /**
     * The stories, and the other tests that start the engine but need nothing beyond the JVM. A subclass or method that
     * has another tag too belongs to that other part.
     */
    public static final String STORIES = "stories";

    /** The lab's own tests, and the scenarios that need its shells, connections or BMCs. */
    public static final String LAB = "lab";

    public static final String BROWSER = "browser";
    /** A browser on the unpacked Debian package. */
    public static final String PACKAGE = "package";

    public static final String POSTGRESQL = "postgresql";

    /** OpenSSH's own programs, floods of output, and peers that fall silent. */
    public static final String SSH = "ssh";

    /** LDAP, OpenID Connect, a proxy, and floods of logins. */
    public static final String DIRECTORIES = "directories";

    /** The command line as a process, and other people's programs that work with Quiesce. */
    public static final String PROGRAMS = "programs";

    /** The data of every release. */
    public static final String UPGRADE = "upgrade";

    /** Engines that are killed, or lose their database or their disk. */
    public static final String CRASH = "crash";

    /** Runs only in {@code mvn -Psimulation verify}. */
    public static final String SIMULATION = "simulation";

    private Part() {}
}
