package io.quiesce.runbooks.rules.model;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One fault of a deployment, which may cause several violations. For example, a missing form is reported at each task
 * that uses it.
 *
 * @param places at least one violation, all with the same problem
 */
public record DeploymentFault(List<Violation> places) {

    public DeploymentFault {
        places = List.copyOf(places);
    }

    /** Groups the violations that have the same rule, problem and remedy. Keeps their order. */
    public static List<DeploymentFault> groupByCause(List<Violation> violations) {
        Map<List<Object>, List<Violation>> byCause = violations.stream()
                .collect(Collectors.groupingBy(
                        violation -> List.of(violation.rule(), violation.problem(), violation.remedy()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return byCause.values().stream().map(DeploymentFault::new).toList();
    }

    /** Describes the fault to the editor, in one line. */
    public String sentence() {
        Violation first = places.get(0);
        return "%s [%s]: %s %s"
                .formatted(where(), first.rule().id(), first.problem(), first.remedy())
                .strip();
    }

    private String where() {
        Map<String, String> byFile = new LinkedHashMap<>();
        for (Violation place : new LinkedHashSet<>(places)) {
            String soFar = byFile.getOrDefault(place.file(), place.file());
            byFile.put(place.file(), place.element().isEmpty() ? soFar : soFar + ", " + place.element());
        }
        return String.join("; ", byFile.values());
    }
}
