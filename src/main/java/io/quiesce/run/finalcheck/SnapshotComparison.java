package io.quiesce.run.finalcheck;

import io.quiesce.core.api.FinalCheck.Compared;
import io.quiesce.core.api.FinalCheck.Verdict;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.run.finalcheck.Services.Instance;
import io.quiesce.run.finalcheck.Services.Placement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares the snapshots of a cluster before and after a run. The messages of checks are ignored, because they contain
 * counts and leader names that vary. Pure.
 *
 * @param scope the nodes that are compared
 * @param notPutBack the open changes that the run was meant to put back
 * @param transients the objects of checks that are only noted
 */
public record SnapshotComparison(
        Snapshot before,
        Snapshot after,
        Set<String> scope,
        List<OpenChange> notPutBack,
        Intent intent,
        Set<String> transients) {

    static final String CHECK = "check";
    private static final String CHANGE = "change";
    private static final String IN_SERVICE = "in service";
    private static final int MAX_NAMED = 3;

    public List<Compared> rows() {
        List<Compared> rows = new ArrayList<>(after.alarms());
        before.services().forEach(services -> rows.addAll(compare(services)));
        // a stopped application is an open change too, and is named once
        Set<Instance> named = rows.stream()
                .filter(row -> row.verdict().warns() || row.verdict() == Verdict.intended)
                .map(row -> new Instance(row.name(), row.node()))
                .collect(Collectors.toSet());
        notPutBack.stream()
                .filter(change -> !named.contains(new Instance(change.name(), change.node())))
                .sorted(Comparator.comparing(OpenChange::text))
                .forEach(change -> rows.add(compare(change)));
        after.checks().forEach(check -> rows.add(compare(check)));
        return rows;
    }

    private List<Compared> compare(Services then) {
        Services now = after.find(then.kind())
                .orElseGet(() -> Services.of(then.kind(), then.placement(), then.advice(), Map.of()));
        Map<String, List<String>> runsOn = now.nodesByName();
        List<Compared> rows = new ArrayList<>();
        int unchanged = 0;
        for (Map.Entry<String, List<String>> thing : then.nodesByName().entrySet()) {
            String name = thing.getKey();
            List<String> was = thing.getValue();
            List<String> is = runsOn.getOrDefault(name, List.of());
            if (then.placement() != Placement.ANYWHERE) {
                unchanged += (int) was.stream().filter(is::contains).count();
                rows.addAll(compareCopies(now, name, was, is));
            } else if (Set.copyOf(was).equals(Set.copyOf(is))) {
                unchanged++;
            } else {
                rows.add(is.isEmpty() ? nowhere(now, name, was) : moved(now, name, was, is));
            }
        }
        if (unchanged > 0) {
            String count = unchanged + " " + IN_SERVICE;
            rows.add(Compared.withoutWarning(then.kind(), "", "", count, count, Verdict.same));
        }
        return rows;
    }

    /**
     * Reports each missing instance. For a movable service, a new instance on another node counts as a move instead.
     */
    private List<Compared> compareCopies(Services now, String name, List<String> was, List<String> is) {
        Iterator<String> newNodes = is.stream()
                .filter(node -> now.placement() == Placement.MOVABLE && !was.contains(node))
                .iterator();
        List<Compared> rows = new ArrayList<>();
        for (String node : was) {
            if (scope.contains(node) && !is.contains(node)) {
                rows.add(
                        newNodes.hasNext()
                                ? moved(now, name, List.of(node), List.of(newNodes.next()))
                                : missing(now, name, node));
            }
        }
        return rows;
    }

    private static Compared moved(Services now, String name, List<String> was, List<String> is) {
        return Compared.withoutWarning(now.kind(), name, "", on(was), on(is), Verdict.noted);
    }

    private Compared missing(Services now, String name, String node) {
        String kind = now.kind();
        boolean isHost = kind.equals(Services.HOST);
        String state = isHost ? "no answer" : "out of service";
        if (intent.covers(name, node)) {
            return Compared.withoutWarning(kind, name, node, IN_SERVICE, state, Verdict.intended);
        }
        String thing = kind + " " + name + (name.equals(node) ? "" : " on " + node);
        String why = isHost || after.hosts().contains(node) ? now.unread().get(node) : node + " does not answer";
        return why != null
                ? unknown(kind, name, node, IN_SERVICE, thing, why)
                : new Compared(
                        kind,
                        name,
                        node,
                        IN_SERVICE,
                        state,
                        Verdict.lost,
                        thing + (isHost ? " does not answer" : " is out of service"),
                        now.advice());
    }

    private Compared nowhere(Services now, String name, List<String> was) {
        String kind = now.kind();
        String thing = kind + " " + name;
        if (intent.names().contains(name)) {
            return Compared.withoutWarning(kind, name, "", on(was), "runs nowhere", Verdict.intended);
        }
        Optional<String> why = after.hosts().isEmpty()
                ? Optional.of("no host answers")
                : now.unread().values().stream().sorted().findFirst();
        return why.map(reason -> unknown(kind, name, "", on(was), thing, reason))
                .orElseGet(() -> new Compared(
                        kind, name, "", on(was), "runs nowhere", Verdict.lost, thing + " runs nowhere", now.advice()));
    }

    private static Compared unknown(String kind, String name, String node, String was, String thing, String why) {
        return new Compared(
                kind,
                name,
                node,
                was,
                "unknown: " + Finding.abridged(why),
                Verdict.unknown,
                "the state of %s is unknown".formatted(thing),
                "Check by hand what could not be read.");
    }

    private Compared compare(OpenChange change) {
        return intent.covers(change.name(), change.node())
                ? Compared.withoutWarning(CHANGE, change.name(), change.node(), "", change.phrase(), Verdict.intended)
                : new Compared(
                        CHANGE,
                        change.name(),
                        change.node(),
                        "",
                        change.phrase(),
                        Verdict.lost,
                        change.phrase() + (change.node().isEmpty() ? "" : " on " + change.node()),
                        "Undo the changes that are still in effect.");
    }

    private Compared compare(CheckResult now) {
        Optional<CheckResult> then = before.find(now);
        Verdict verdict = then.map(earlier -> judge(earlier, now)).orElse(Verdict.noted);
        String node = scope.contains(now.subject()) ? now.subject() : "";
        String was = then.map(CheckResult::sentence).orElse("not checked");
        if (!verdict.warns()) {
            return Compared.withoutWarning(CHECK, now.name(), node, was, now.sentence(), verdict);
        }
        List<String> objects = newObjects(then.orElseThrow(), now);
        String detail = now.sentence().replaceFirst("\\.$", "");
        String problem = "the check %s%s %s (%s)"
                .formatted(
                        now.name(),
                        node.isEmpty() ? "" : " on " + node,
                        verdict == Verdict.lost ? "has got worse" : "is inconclusive",
                        detail);
        String state =
                now.sentence() + (objects.isEmpty() ? "" : " New: %s.".formatted(Naming.firstFew(objects, MAX_NAMED)));
        return new Compared(CHECK, now.name(), node, was, state, verdict, problem, Objects.toString(now.advice(), ""));
    }

    private Verdict judge(CheckResult then, CheckResult now) {
        if (now.status() == CheckStatus.OK) {
            return then.status() == CheckStatus.OK ? Verdict.same : Verdict.noted;
        }
        if (then.status() == CheckStatus.UNKNOWN) {
            return Verdict.noted;
        }
        if (intent.nodes().contains(now.subject())) {
            return Verdict.intended;
        }
        if (now.status() == CheckStatus.UNKNOWN) {
            return Verdict.unknown;
        }
        if (then.status().isWorseThan(now.status())) {
            return Verdict.noted;
        }
        List<String> objects = newObjects(then, now);
        if (now.status() == then.status() && objects.isEmpty()) {
            return Verdict.same;
        }
        return now.status() == CheckStatus.CRITICAL ? Verdict.lost : judgeWarning(then, now, objects);
    }

    private Verdict judgeWarning(CheckResult then, CheckResult now, List<String> objects) {
        List<String> lasting =
                objects.stream().filter(name -> !transients.contains(name)).toList();
        if (!objects.isEmpty() && intent.names().containsAll(lasting)) {
            return lasting.isEmpty() ? Verdict.noted : Verdict.intended;
        }
        // A cluster without one of its nodes is degraded in ways that no plan lists. Then only new problems on other
        // nodes count.
        boolean lacksNode = intent.nodes().stream().anyMatch(before.hosts()::contains);
        boolean namesOtherNode = scope.contains(now.subject())
                || now.nodes().stream()
                        .filter(cell -> !then.nodes().contains(cell))
                        .anyMatch(cell -> !intent.nodes().contains(cell.name()));
        return lacksNode && !namesOtherNode ? Verdict.intended : Verdict.lost;
    }

    /** A list that was cut does not tell which objects are new. */
    private static List<String> newObjects(CheckResult then, CheckResult now) {
        Set<String> known = Set.copyOf(then.objectNames());
        return now.objectNames().stream()
                .filter(name -> !then.objectsCut() && !known.contains(name))
                .toList();
    }

    private static String on(List<String> nodes) {
        return "on " + Naming.firstFew(nodes, MAX_NAMED);
    }
}
