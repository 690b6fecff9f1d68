package io.quiesce.steps;

import io.quiesce.plan.Naming;
import java.util.ArrayList;
import java.util.List;

/**
 * One act of a diagram, as the plan lists it.
 *
 * @param element the process id and the task id, joined by a slash
 * @param step the name of its task
 * @param nodes where it runs
 * @param atOnce on how many of them at a time, see {@link CommandPace}
 * @param what the line and the start of its checks; unknown values appear with their source in {@code ‹…›}
 * @param when the condition under which it runs; empty if it always runs
 * @param forceful whether it is reached only through a choice that a second person must confirm
 * @param after the preceding step; empty if there is none
 */
record DrawnRow(
        String element,
        String step,
        List<String> nodes,
        String atOnce,
        String what,
        String when,
        boolean forceful,
        String after) {

    private static final int NAMED = 10;

    DrawnRow {
        nodes = List.copyOf(nodes);
    }

    /** The id of its task alone. */
    String task() {
        return element.substring(element.indexOf('/') + 1);
    }

    /** Whether both rows describe the same act, regardless of the path that leads to it. */
    boolean doesTheSameAs(DrawnRow other) {
        return element.equals(other.element)
                && nodes.equals(other.nodes)
                && atOnce.equals(other.atOnce)
                && what.equals(other.what);
    }

    /** The nodes, and how many of them at a time. */
    String where() {
        String all = Naming.firstFew(nodes, NAMED);
        return switch (nodes.size() == 1 ? CommandPace.ALL : atOnce) {
            case CommandPace.ALL -> all;
            case CommandPace.ANY -> "one of " + all;
            case "1" -> all + ", one after the other";
            default -> all + ", " + atOnce + " at a time";
        };
    }

    /** @param withPlace whether to name the preceding step, for a list that is not in the order of the diagram */
    String description(boolean withPlace) {
        List<String> more = new ArrayList<>();
        if (withPlace && !after.isEmpty()) {
            more.add("after: " + after);
        }
        if (forceful) {
            more.add("forceful");
        }
        if (!when.isEmpty()) {
            more.add("only if: " + when);
        }
        return "%s: %s%s".formatted(step, what, more.isEmpty() ? "" : " (%s)".formatted(String.join("; ", more)));
    }
}
