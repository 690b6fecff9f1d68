package io.quiesce.stacks.vxvm;

import io.quiesce.inventory.Role;
import io.quiesce.inventory.Stack;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The names of the stack, its role and its runbooks. */
public final class Vxvm {

    public static final Role MEMBER = new Role("member");

    public static final Stack STACK =
            new Stack("vxvm", "Veritas", List.of(MEMBER), Optional.of(MEMBER), Optional.empty(), Set.of(), Set.of());

    // the runbooks that other runs offer
    public static final String STOP_NODE = "vxvm-stop-node";
    public static final String REJOIN = "vxvm-rejoin";
    public static final String RESTART = "vxvm-restart";

    /** The programs without which no node can leave. VCS, CFS and I/O fencing are optional. */
    public static final List<String> PROGRAMS =
            List.of("timeout", "lsof", "losetup", "vxclustadm", "vxdctl", "vxdg", "vxprint", "vxtask");

    private Vxvm() {}
}
