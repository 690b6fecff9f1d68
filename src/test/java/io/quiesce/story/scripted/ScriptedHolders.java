package io.quiesce.story.scripted;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The processes of {@link ScriptedVxvm} that have a file open on a shared mount, and that no service group owns. A
 * forced unmount ends such a program. An application loses its file, and goes on running.
 */
public final class ScriptedHolders {

    /** A process with one open file. */
    public record Holder(int pid, String program, String user, String file) {

        String asListed() {
            return "p%d\nc%s\nL%s\nf3u\nn%s\n".formatted(pid, program, user, file);
        }
    }

    private record Job(String node, Holder holder, Instant ends) {}

    private record Application(Holder holder, Set<String> nodes) {}

    private static final int FIRST_PID = 5001;

    private final ScriptedVxvm hosts;
    private final Clock clock;
    private final List<Job> jobs = new ArrayList<>();
    private final List<Application> applications = new ArrayList<>();
    private final List<String> cutOff = new ArrayList<>();
    private int nextPid = FIRST_PID;

    ScriptedHolders(ScriptedVxvm hosts, Clock clock) {
        this.hosts = hosts;
        this.clock = clock;
    }

    /** Starts a program of the user backup, which has the file open until {@link #finish}. */
    public void start(String node, String program, String file) {
        start(node, program, "backup", file, Duration.ofDays(3650));
    }

    /** Starts a program that ends by itself. Throws if the node has not mounted the file system. */
    public void start(String node, String program, String user, String file, Duration takes) {
        if (!isMounted(node, file)) {
            throw new IllegalArgumentException(
                    "%s has only mounted %s, not %s".formatted(node, hosts.mountsOn(node), file));
        }
        synchronized (hosts) {
            jobs.add(new Job(
                    node,
                    new Holder(nextPid++, program, user, file),
                    clock.instant().plus(takes)));
        }
    }

    /** Lets the program end in order, if it still runs. */
    public void finish(String node, String program) {
        synchronized (hosts) {
            jobs.removeIf(
                    job -> job.node().equals(node) && job.holder().program().equals(program));
        }
    }

    /**
     * Runs an application of the inventory on these nodes, as {@link Copies} does. Its process is NAMEd of the user NAME,
     * and has the file open wherever that is mounted.
     */
    public Set<String> application(String name, String file, String... nodes) {
        Set<String> running = Copies.of(hosts, name, nodes);
        applications.add(new Application(new Holder(nextPid++, name + "d", name, file), running));
        return running;
    }

    /** What VCS has cut off, in its order. Each reads like "tar vb-2". */
    public List<String> cutOff() {
        synchronized (hosts) {
            hosts.catchUp();
            return List.copyOf(cutOff);
        }
    }

    List<Holder> on(String node) {
        List<Holder> all = new ArrayList<>();
        jobs.stream()
                .filter(job -> job.node().equals(node) && job.ends().isAfter(clock.instant()))
                .forEach(job -> all.add(job.holder()));
        applications.stream()
                .filter(each -> each.nodes().contains(node)
                        && isMounted(node, each.holder().file()))
                .forEach(each -> all.add(each.holder()));
        return all;
    }

    void cutOff(String node, Holder holder) {
        recordCutOff(node, holder.program());
        jobs.removeIf(job -> job.holder().equals(holder));
    }

    void recordCutOff(String node, String program) {
        cutOff.add(program + " " + node);
    }

    /** Ends what has lost its node or its file system. */
    void catchUp() {
        jobs.removeIf(job -> !isMounted(job.node(), job.holder().file()));
        applications.forEach(each -> each.nodes().removeIf(node -> !hosts.isUp(node)));
    }

    private boolean isMounted(String node, String file) {
        return hosts.mountsOn(node).stream().anyMatch(point -> ScriptedMounts.contains(point, file));
    }
}
