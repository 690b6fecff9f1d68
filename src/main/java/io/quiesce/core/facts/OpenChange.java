package io.quiesce.core.facts;

import org.jspecify.annotations.Nullable;

/**
 * An open change: something that Quiesce has changed on a cluster and not yet put back, such as a stopped application.
 * Users see it as "still in effect". Node, kind and name identify it.
 *
 * @param node empty if the change concerns the whole cluster
 * @param kind a constant defined by the code that probes for it, such as {@code application}
 * @param name which thing of that kind
 * @param phrase what is in effect, without the node and without a full stop, such as {@code ledger is stopped}
 * @param detail what the owner of the kind needs to put the change back; never shown
 * @param remedy the runbook that puts it back; null to offer the one that the end of its run names
 */
public record OpenChange(
        String node,
        String kind,
        String name,
        String phrase,
        String detail,
        @Nullable Remedy remedy) {

    /** An application of the inventory that a run has stopped. */
    public static final String APPLICATION = "application";

    /** An effect that a task in a diagram declares with its property {@code leaves}. */
    public static final String DRAWN = "drawn";

    /** A patch command that is not known to have ended. The name is the full id of the command. */
    public static final String PATCH = "patch";

    /** A patch that has ended without success. It does not keep its node out of service. */
    public static final String FAILED_PATCH = "failed-patch";

    /** Another command that was still running when its run ended. The name is the full id of the command. */
    public static final String COMMAND = "command";

    /** A shutdown that was sent, while the node has not yet been seen to be off. */
    public static final String SHUTDOWN = "shutdown";

    /** A reboot that was sent, while the node has not yet been seen to have booted again. */
    public static final String REBOOT = "reboot";

    public static OpenChange of(String node, String kind, String name, String phrase) {
        return new OpenChange(node, kind, name, phrase, "", null);
    }

    public OpenChange withDetail(String text) {
        return new OpenChange(node, kind, name, phrase, text, remedy);
    }

    public OpenChange repairedBy(Remedy runbook) {
        return new OpenChange(node, kind, name, phrase, detail, runbook);
    }

    public boolean is(String otherKind) {
        return kind.equals(otherKind);
    }

    public boolean mayTakeNodeDown() {
        return is(SHUTDOWN) || is(REBOOT);
    }

    public boolean isRunningCommand() {
        return is(PATCH) || is(COMMAND);
    }

    /** Such as {@code db-1: ledger is stopped}. */
    public String text() {
        return node.isEmpty() ? phrase : node + ": " + phrase;
    }
}
