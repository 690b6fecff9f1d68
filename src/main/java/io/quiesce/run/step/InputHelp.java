package io.quiesce.run.step;

/** Help texts that several inputs share. The reference of the steps prints each of them once. */
public final class InputHelp {

    public static final String NODES =
            "Write all, node (the one chosen at the start), or roles and node names separated by commas.";

    public static final String PLACEHOLDERS = "{{name}} stands for a value: a field of the start form, a fact of the"
            + " inventory, or output that an earlier step has saved.";

    public static final String COMMAND =
            "A command is one line for the node's shell, or a script and its arguments: scripts/db/stop.sh {{node}}. "
                    + PLACEHOLDERS + " Only a fact may be run as code, as by sh -c, ssh or eval.";

    private InputHelp() {}
}
