package io.quiesce.steps.support;

import io.quiesce.core.facts.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads and joins the findings that say where applications run. Pure. */
public final class ApplicationFindings {

    private ApplicationFindings() {}

    /** Returns the nodes on which each application was seen running. */
    public static Map<String, Set<String>> running(List<Finding> findings) {
        return nodesBy(ApplicationCode.RUNS, findings);
    }

    /** Merges the findings of several probes into one per application that says where it runs. */
    public static List<Finding> joined(List<Finding> findings) {
        Map<String, Set<String>> running = running(findings);
        Map<String, Set<String>> idle = nodesBy(ApplicationCode.RUNS_NOWHERE, findings);
        idle.keySet().removeAll(running.keySet());
        List<Finding> joined = new ArrayList<>(findings);
        joined.removeIf(finding -> is(ApplicationCode.RUNS, finding) || is(ApplicationCode.RUNS_NOWHERE, finding));
        running.forEach((name, nodes) -> joined.add(finding(ApplicationCode.RUNS, name, nodes)));
        idle.forEach((name, nodes) -> joined.add(finding(ApplicationCode.RUNS_NOWHERE, name, nodes)));
        return joined;
    }

    public static Finding finding(ApplicationCode code, String application, Collection<String> nodes) {
        return Finding.informs(application, code, application, List.copyOf(nodes));
    }

    private static Map<String, Set<String>> nodesBy(ApplicationCode code, List<Finding> findings) {
        Map<String, Set<String>> nodes = new TreeMap<>();
        for (Finding finding : findings) {
            if (is(code, finding)) {
                finding.values()
                        .getOrDefault("application", List.of())
                        .forEach(name -> nodes.computeIfAbsent(name, any -> new TreeSet<>())
                                .addAll(finding.values().getOrDefault("nodes", List.of())));
            }
        }
        return nodes;
    }

    private static boolean is(ApplicationCode code, Finding finding) {
        return code.id().equals(finding.code());
    }
}
