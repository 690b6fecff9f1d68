package io.quiesce.stacks.openvstorage.health;

import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.Repair;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * One deviation from the expected state, found by a health check.
 *
 * @param severity decides whether the cluster still counts as healthy
 * @param where the name of the node, or of the cluster if the problem belongs to no single node
 * @param state the current state, as the host reports it if possible
 * @param mayPass whether the problem may go away by itself; the run then waits before it repairs
 */
public record Problem(
        ProblemSeverity severity,
        String where,
        ProblemSubject subject,
        String state,
        String expected,
        boolean mayPass,
        List<Repair> repairs)
        implements Comparable<Problem> {

    /** The expected state of volumes. Stored problems are recognised by it, so it must not be reworded. */
    static final String VOLUMES_PRESENT = "present on their owner";

    private static final Comparator<Problem> ORDER = Comparator.comparing(Problem::severity)
            .thenComparing(Problem::where)
            .thenComparing(problem -> problem.subject().toString())
            .thenComparing(Problem::state);

    public Problem {
        if (where.isBlank() || state.isBlank() || expected.isBlank()) {
            throw new IllegalArgumentException(
                    "a problem at '%s' with '%s' is '%s' and should be '%s', expected three texts"
                            .formatted(where, subject, state, expected));
        }
        repairs = repairs.stream().sorted().distinct().toList();
    }

    public static Problem fault(
            String where, ProblemSubject subject, String state, String expected, Repair... repairs) {
        return new Problem(ProblemSeverity.FAULT, where, subject, state, expected, false, List.of(repairs));
    }

    public static Problem unknown(String where, ProblemSubject subject, String state, String expected) {
        return new Problem(ProblemSeverity.UNKNOWN, where, subject, state, expected, false, List.of());
    }

    public static Problem notice(String where, ProblemSubject subject, String state, String expected) {
        return new Problem(ProblemSeverity.NOTICE, where, subject, state, expected, false, List.of());
    }

    Problem withMayPass(boolean mayPass) {
        return new Problem(severity, where, subject, state, expected, mayPass, repairs);
    }

    Problem withRepairs(List<Repair> others) {
        return new Problem(severity, where, subject, state, expected, mayPass, others);
    }

    /** Identifies the problem across checks by its place and subject, regardless of its state. */
    public String key() {
        return where + "/" + subject;
    }

    /** Returns one key for each affected service, or just {@link #key} if no service is affected. */
    public Set<String> keys() {
        Set<String> keys = new TreeSet<>();
        services().forEach(service -> keys.add(where + "/" + service));
        return keys.isEmpty() ? Set.of(key()) : keys;
    }

    /** Returns the keys of the problems that a check reports for a node that is down. */
    public static Set<String> keysOfMissing(String node) {
        return Set.of(
                node + "/" + ProblemSubject.NODE, node + "/" + ProblemSubject.service(NodeFacts.RABBITMQ_SERVICE));
    }

    /** Returns the services whose logs may explain the problem; empty if no service is affected. */
    public Set<String> services() {
        Set<String> services = new TreeSet<>();
        repairs.forEach(repair -> services.add(repair.service()));
        subject.service().ifPresent(services::add);
        return services;
    }

    /** Returns search terms, any of which marks a text as relevant. If empty, every text from the node is relevant. */
    public Set<String> searchTerms() {
        if (subject.equals(ProblemSubject.RABBITMQ)) {
            return Set.of("rabbitmq");
        }
        Set<String> terms = services();
        if (!subject.name().isEmpty()) {
            terms.add(subject.name());
        }
        return terms;
    }

    /** Whether this names volumes that ran before, and do not run now. */
    public boolean listsStuckVolumes() {
        return severity == ProblemSeverity.FAULT && expected.equals(VOLUMES_PRESENT);
    }

    /** Returns the vPools that do not work on the node: their mount has failed, or their volumedriver is down. */
    public List<String> deadVPools() {
        String driver = "ovs-volumedriver_";
        return severity != ProblemSeverity.FAULT || subject.kind() == SubjectKind.VOLUMES_OF
                ? List.of()
                : services().stream()
                        .filter(service -> service.startsWith(driver))
                        .map(service -> service.substring(driver.length()))
                        .toList();
    }

    /** One line for people. */
    public String sentence() {
        if (expected.equals(VOLUMES_PRESENT)) {
            return "%s: in %s, %s".formatted(where, subject.name(), state);
        }
        return "%s: %s is %s, expected %s".formatted(where, subject, state, expected);
    }

    /** The most severe first, then by place and subject. */
    @Override
    public int compareTo(Problem other) {
        return ORDER.compare(this, other);
    }
}
