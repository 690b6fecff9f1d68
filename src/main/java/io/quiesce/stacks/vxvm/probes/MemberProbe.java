package io.quiesce.stacks.vxvm.probes;

import static io.quiesce.stacks.vxvm.probes.MemberAnswers.WHAT;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.NodeState;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads the state of one node of a CVM cluster, its view of the cluster, its shared volumes and VCS in one command.
 *
 * <p>The probe runs {@code vxstat} for a disk group only while one of its volumes needs a resynchronisation. At other
 * times the counters of {@code vxstat} mean nothing. Leaving it out saves one program call for each group.
 */
@Sends(value = "vxclustadm -v nodestate, nidmap", source = "Veritas InfoScale 7, vxclustadm(1M)")
@Sends(value = "vxdctl -c mode, protocolversion", source = "Veritas InfoScale 7, vxdctl(1M)")
@Sends(value = "vxtask list", source = "Veritas InfoScale 7, vxtask(1M)")
@Sends(value = "gabconfig -a", source = "Veritas InfoScale 7, gabconfig(1M)")
@Sends(value = "vxfenadm -d", source = "Veritas InfoScale 7, vxfenadm(1M)")
@Sends(value = "vxdg list", source = "Veritas InfoScale 7, vxdg(1M)")
@Sends(value = "haclus -value EngineShutdown", source = "Veritas InfoScale 7, haclus(1M)")
@Sends(value = "vxprint -g … -ht, -lv, -v -F", source = "Veritas InfoScale 7, vxprint(1M)")
@Sends(
        value = "hastatus -sum, hagrp, hares, hasys, hatype",
        source = "Veritas InfoScale 7, Cluster Server Administrator's Guide")
public final class MemberProbe {

    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final Pattern UPTIME = Pattern.compile("(?m)^(\\d{1,12})\\.\\d+ \\d");

    private final CommandRunner runner;
    private final Probes membershipProbe;
    private final Probes vcsProbes;
    private final Probes probes;

    public MemberProbe(CommandRunner runner) {
        this.runner = runner;
        this.membershipProbe = new Probes(runner).add("nodestate", "vxclustadm -v nodestate");
        this.vcsProbes = new Probes(runner).vcs();
        this.probes = new Probes(runner)
                .add("hostname", "uname -n")
                .add("nodestate", "vxclustadm -v nodestate")
                .add("nidmap", "vxclustadm nidmap")
                .add("mode", "vxdctl -c mode")
                .addSideProbe("protocol", "vxdctl protocolversion")
                .add("tasks", "vxtask list")
                .add("ports", "gabconfig -a")
                .addSideProbe("fencing", "vxfenadm -d")
                .shell("section serviceguard command -v cmviewcl\n")
                .vcs()
                .eachGroup()
                .add("records", "vxprint -g \"$g\" -ht")
                .add("volumes", "vxprint -g \"$g\" -lv")
                // these matter only if a volume of the group needs recovery
                .shell("case $out in *state=NEEDSYNC*|*state=SYNC*|*state=REPLAY*)\n")
                .addSideProbe("recovery", "vxstat -g \"$g\" -f b")
                .addSideProbe("fastresync", FastResync.QUERY)
                .shell(";; esac\n")
                .endEach();
    }

    /**
     * Probes a node. Each program has its own timeout. A missing answer yields "not read", never an empty result.
     *
     * @throws io.quiesce.core.command.UnreadableOutputException if an answer has a form that is not known
     */
    public Reading<Member> read(Target target) {
        return read(target, true);
    }

    /** Like {@link #read}, for a caller that only watches volumes, and so can do without VCS and I/O fencing. */
    public Reading<Member> readStorage(Target target) {
        return read(target, false);
    }

    private Reading<Member> read(Target target, boolean needsMonitor) {
        CommandResult result = probes.send(target, "member-look", "Check the membership, volumes and mounts");
        return Reading.of(result, exited -> {
            Sections sections = Probes.withEmptyGroups(Sections.read(WHAT, exited));
            List<String> failures = probes.failures(sections, Set.of("nodestate", "nidmap", "mode"), Set.of());
            return Probes.readUnless(
                    failures,
                    exited,
                    () -> new MemberAnswers(probes, sections).member(target.node(), exited, needsMonitor));
        });
    }

    /**
     * Asks only for the membership: cheap enough to ask again and again.
     *
     * @throws io.quiesce.core.command.UnreadableOutputException if the answer has a form that is not known
     */
    public Reading<Membership> membership(Target target) {
        CommandResult result = membershipProbe.send(target, "membership", "Check the cluster membership");
        return Reading.of(result, this::membership);
    }

    /**
     * Probes only the service groups, on a node where VCS runs. This costs a quarter of a full {@link #read}.
     *
     * @return "not read" if the node or VCS does not answer
     * @throws io.quiesce.core.command.UnreadableOutputException if an answer has a form that is not known
     */
    public Reading<Vcs> groups(Target target) {
        CommandResult result = vcsProbes.send(target, "service-groups", "List the service groups");
        return Reading.of(result, this::groups);
    }

    private Reading<Vcs> groups(Exited exited) {
        String what = "the probe of the service groups";
        Sections sections = Sections.read(what, exited);
        return Probes.readUnless(vcsProbes.failures(sections, Set.of(), Set.of("summary")), exited, () -> {
            SectionReader required = new SectionReader(vcsProbes, sections, what);
            Optional<Vcs> vcs = VcsAnswers.read(required, new SectionReader(vcsProbes, sections, what));
            return required.result(exited, vcs::orElseThrow);
        });
    }

    private Reading<Membership> membership(Exited exited) {
        Sections sections = Sections.read("vxclustadm -v nodestate", exited);
        List<String> failures = membershipProbe.failures(sections, Set.of("nodestate"), Set.of());
        return Probes.readUnless(
                failures,
                exited,
                () -> new Reading.Read<>(
                        NodeState.read(Probes.only(sections, WHAT, "nodestate").lines())));
    }

    /** Whether the node's last boot lies at least this far back; false if that cannot be read. */
    public boolean hasBeenUpFor(Target target, Duration time) {
        return runner.run(
                                target,
                                Command.readOnly("time-since-boot", "cat /proc/uptime", SHORT)
                                        .describedAs("Read the uptime"))
                        instanceof Exited exited
                && exited.ok()
                && UPTIME.matcher(exited.out().text())
                        .results()
                        .anyMatch(up -> Long.parseLong(up.group(1)) > time.toSeconds());
    }
}
