package io.quiesce.stacks.vxvm.probes;

import static io.quiesce.stacks.vxvm.probes.MemberAnswers.WHAT;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.vxvm.cluster.CfsCluster;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.NodeState;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the state of one node of a CVM cluster, its view of the cluster, its shared volumes and VCS in one command.
 *
 * <p>The look runs {@code vxstat} for a disk group only while one of its volumes needs a resynchronisation. At other
 * times the figures of {@code vxstat} mean nothing. Leaving it out saves one program call for each group.
 */
@Sends(value = "vxclustadm -v nodestate, nidmap", source = "Veritas InfoScale 7, vxclustadm(1M)")
@Sends(value = "vxdctl -c mode, protocolversion", source = "Veritas InfoScale 7, vxdctl(1M)")
@Sends(value = "vxtask list", source = "Veritas InfoScale 7, vxtask(1M)")
@Sends(value = "gabconfig -a", source = "Veritas InfoScale 7, gabconfig(1M)")
@Sends(value = "vxfenadm -d", source = "Veritas InfoScale 7, vxfenadm(1M)")
@Sends(value = "vxprint -g … -lv", source = "Veritas InfoScale 7, vxprint(1M)")
@Sends(value = "hastatus -sum, hagrp, hares", source = "Veritas InfoScale 7, Cluster Server Administrator's Guide")
public final class MemberProbe {

    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final Probes MEMBERSHIP = new Probes().ask("nodestate", "vxclustadm -v nodestate");
    private static final Probes VCS = new Probes().vcs().endVcs();
    private static final Probes PROBES = new Probes()
            .ask("hostname", "uname -n")
            .ask("nodestate", "vxclustadm -v nodestate")
            .ask("nidmap", "vxclustadm nidmap")
            .ask("mode", "vxdctl -c mode")
            .ask("protocol", "vxdctl protocolversion")
            .ask("tasks", "vxtask list")
            .ask("ports", "gabconfig -a")
            .ask("fencing", "vxfenadm -d")
            .shell("section serviceguard command -v cmviewcl\n")
            .vcs()
            .ask("cfs", CfsCluster.PROGRAM)
            .endVcs()
            .eachGroup()
            .ask("records", "vxprint -g \"$g\" -ht")
            .ask("volumes", "vxprint -g \"$g\" -lv")
            // run vxstat only if a volume of the group needs recovery
            .shell("case $out in *state=NEEDSYNC*|*state=SYNC*|*state=REPLAY*)\n")
            .ask("recovery", "vxstat -g \"$g\" -f b")
            .shell(";; esac\n")
            .endEach();

    private final CommandRunner runner;

    public MemberProbe(CommandRunner runner) {
        this.runner = runner;
    }

    /**
     * Probes a node. Each program has its own timeout. A missing answer yields "not read", never an empty result.
     *
     * @throws io.quiesce.core.command.Unreadable if an answer has a form that is not known
     */
    public Reading<Member> read(Target target) {
        CommandResult result = runner.run(target, Command.read("member-look", PROBES.text(), DEADLINE));
        return Reading.of(result, exited -> member(target.node(), exited));
    }

    private static Reading<Member> member(String node, Exited exited) {
        Sections sections = Probes.withEmptyGroups(Sections.read(WHAT, exited));
        Set<String> mustRun = Set.of("nodestate", "nidmap", "mode");
        Set<String> mustSucceed = Set.of("hostname");
        Optional<String> basicFailure = PROBES.firstFailure(sections, mustRun, mustSucceed);
        if (basicFailure.isPresent()) {
            return new Reading.NotRead<>(basicFailure.get(), exited);
        }
        // the state of the node decides which other probes must succeed
        MemberAnswers answers = new MemberAnswers(sections);
        Optional<String> failure = PROBES.firstFailure(sections, Set.of(), answers.requiredSections());
        return Probes.readUnless(failure, exited, () -> answers.member(node));
    }

    /**
     * Asks only for the membership: cheap enough to ask again and again.
     *
     * @throws io.quiesce.core.command.Unreadable if the answer has a form that is not known
     */
    public Reading<Membership> membership(Target target) {
        CommandResult result = runner.run(target, Command.read("membership", MEMBERSHIP.text(), SHORT));
        return Reading.of(result, MemberProbe::membership);
    }

    /**
     * Probes only the service groups, on a node where VCS runs. This costs a quarter of a full {@link #read}.
     *
     * @return "not read" if the node or VCS does not answer
     * @throws io.quiesce.core.command.Unreadable if an answer has a form that is not known
     */
    public Reading<Vcs> groups(Target target) {
        CommandResult result = runner.run(target, Command.read("service-groups", VCS.text(), DEADLINE));
        return Reading.of(result, MemberProbe::groups);
    }

    private static Reading<Vcs> groups(Exited exited) {
        String what = "the look at the service groups";
        Sections sections = Sections.read(what, exited);
        Section summary = Probes.only(sections, what, "summary");
        Set<String> mustSucceed = new HashSet<>(VcsAnswers.requiredSections(summary));
        mustSucceed.add("summary");
        Optional<String> failure = VCS.firstFailure(sections, Set.of(), mustSucceed);
        return Probes.readUnless(failure, exited, () -> VcsAnswers.read(sections));
    }

    private static Reading<Membership> membership(Exited exited) {
        Sections sections = Sections.read("vxclustadm -v nodestate", exited);
        Optional<String> failure = MEMBERSHIP.firstFailure(sections, Set.of("nodestate"), Set.of());
        return Probes.readUnless(failure, exited, () -> Probes.only(sections, WHAT, "nodestate"))
                .map(section -> NodeState.read(section.lines()));
    }
}
