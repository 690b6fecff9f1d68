package io.quiesce.cli;

/** The exit codes of all commands. */
public final class Exit {

    public static final int OK = 0;

    /** A fault was found, or a run is not done. */
    public static final int FAULT = 1;

    public static final int USAGE = 2;

    private Exit() {}
}
