package io.quiesce.stacks.vxvm;

/** The directories of the VxVM, CFS and VCS programs. A login without a terminal seldom has them on its PATH. */
public final class VeritasPath {

    public static final String DIRECTORIES = "/etc/vx/bin:/opt/VRTS/bin:/opt/VRTSvcs/bin:/usr/lib/vxvm/bin";

    private VeritasPath() {}

    /** Prefixes the script with a line that appends these directories to the PATH. */
    public static String prependTo(String script) {
        return "PATH=\"$PATH:" + DIRECTORIES + "\"; export PATH\n" + script;
    }
}
