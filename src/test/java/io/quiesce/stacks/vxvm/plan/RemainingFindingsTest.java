package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.needsConsent;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.ill;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.cluster.MappedNode;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.volumes.Layout;
import io.quiesce.stacks.vxvm.volumes.Plex;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RemainingFindingsTest {

    private static final Finding LAST_MIRROR = blocks("dg1/vol1", RemainingCode.LAST_MIRROR, List.of("vx2"));

    private final Cvm cvm = Cvm.ofFour();

    private List<Finding> obstacles() {
        return RemainingFindings.obstacles(cvm.cluster(), List.of("vx2"), cvm.all());
    }

    private List<Finding> planned() {
        return LeaveFindings.find(cvm.cluster(), cvm.survey(), cvm.plan());
    }

    private static Plex on(String... nodes) {
        return new Plex("dg1/p-" + nodes[0], "ENABLED", "ACTIVE", "RW", Set.of(nodes));
    }

    private static Plex dead(String node) {
        return new Plex("dg1/p-" + node, "DISABLED", "NODEVICE", "RW", Set.of(node));
    }

    /** Each node reaches the disk that is named after it, and the disk "san". */
    private void mirrors(Plex... plexes) {
        cvm.nodes.forEach(
                (name, node) -> node.layout = new Layout(Map.of("dg1/vol1", List.of(plexes)), Set.of(name, "san")));
    }

    @Test
    void theAnswerIsTheSameWhetherTheNodeIsAMemberHasLeftOrIsDown() {
        mirrors(on("san"), on("vx3"));
        assertThat(obstacles()).isEmpty();

        cvm.left("vx2");
        assertThat(obstacles()).isEmpty();

        cvm.silent.add("vx2");
        assertThat(obstacles()).isEmpty();
    }

    @Test
    void theLastCurrentMirrorNeverGoes() {
        mirrors(on("vx2"), dead("vx3"));

        assertThat(obstacles()).contains(LAST_MIRROR);
        assertThat(planned()).contains(LAST_MIRROR);
    }

    @Test
    void aVolumeWithoutMirrorOrStripedOverTheNodeBlocks() {
        mirrors(on("vx2"));
        assertThat(obstacles()).contains(LAST_MIRROR);

        mirrors(on("vx3", "vx2"), on("vx4", "vx2"));
        assertThat(obstacles()).contains(LAST_MIRROR);
    }

    @Test
    void consentThatAMirrorGoesCoversItsAbsenceButNotThatOfAnother() {
        mirrors(on("vx2"), on("vx3"), on("vx4"));
        List<Finding> approved = planned();

        mirrors(dead("vx2"), dead("vx3"), on("vx4"));
        cvm.left("vx2");

        assertThat(obstacles())
                .filteredOn(found -> approved.stream().noneMatch(earlier -> earlier.covers(found)))
                .extracting(Finding::kind)
                .containsExactly("plex p-vx3");
    }

    @Test
    void aDeadMirrorOnASanNeedsConsent() {
        mirrors(on("san"), dead("other"));

        assertThat(obstacles())
                .containsExactly(
                        needsConsent("dg1/vol1", RemainingCode.MIRROR_NOT_CURRENT, "p-other", "DISABLED NODEVICE")
                                .withKind("plex p-other"));
    }

    @Test
    void anotherNodeThatIsOutOrDownNeedsConsent() {
        Finding out = needsConsent("vx3", RemainingCode.OTHER_NODE_IS_OUT);
        cvm.left("vx3");
        assertThat(obstacles()).containsExactly(out);
        assertThat(planned()).contains(out);

        cvm.silent.add("vx3");
        assertThat(obstacles()).containsExactly(out);
    }

    @Test
    void aSilentMemberBlocks() {
        cvm.silent.add("vx3");

        assertThat(obstacles()).extracting(Finding::code).containsExactly(CvmCode.MEMBER_IS_SILENT.id());
    }

    @Test
    void noMemberBesideTheNodeBlocksEvenAfterItHasLeft() {
        List.of("vx4", "vx3", "vx2", "vx1").forEach(cvm::left);

        assertThat(obstacles()).contains(blocks("vx2", LeaveCode.LAST_MEMBER));
    }

    @Test
    void aGroupThatIsFaultedOnARemainingNodeNeedsConsent() {
        cvm.groups.get("app_sg").on("vx3", "OFFLINE", "FAULTED");

        assertThat(obstacles()).containsExactly(needsConsent("app_sg", RemainingCode.GROUP_FAULTED, "vx3"));
    }

    @Test
    void aMemberThatWasNotProbedBlocks() {
        Map<String, Reading<Member>> looks = cvm.all();
        looks.remove("vx3");

        assertThat(RemainingFindings.obstacles(cvm.cluster(), List.of("vx2"), looks))
                .extracting(Finding::code)
                .containsExactly(CvmCode.MEMBER_IS_SILENT.id());
    }

    @Test
    void aSilentNodeMayBeAMemberIfNoMemberAnswers() {
        cvm.left("vx2").silent.addAll(Set.of("vx1", "vx3", "vx4"));

        assertThat(obstacles())
                .contains(blocks("vx3", CvmCode.POSSIBLE_MEMBER_IS_SILENT, "nothing was sent: no route"));
    }

    @Test
    void aMemberUnderAnotherNameIsKnownByItsIdOrItsAddress() {
        cvm.nodes.values().forEach(node -> node.ids.put("vx3.lab", new MappedNode("10.0.0.3", 2, 3, "Joined: Slave")));
        assertThat(obstacles()).extracting(Finding::code).containsExactly(CvmCode.OTHER_NAME_IN_MAP.id());

        cvm.silent.add("vx3");
        assertThat(obstacles()).extracting(Finding::code).containsExactly(CvmCode.MEMBER_IS_SILENT.id());
    }

    @Test
    void aNodeThatSaysItIsOutIsNoSurvivorWhoeverCountsIt() {
        cvm.left("vx4").node("vx3").isOut("user initiated stop");

        assertThat(obstacles()).contains(needsConsent("vx2", LeaveCode.ONE_SURVIVOR));
    }

    @Test
    void aDisabledVxconfigdBlocksOnlyOnAMember() {
        cvm.left("vx4").node("vx4").configdIsDisabled();
        cvm.node("vx3").configdIsDisabled();

        assertThat(obstacles())
                .containsExactly(
                        blocks("vx3", CvmCode.CONFIGD_DISABLED), needsConsent("vx4", RemainingCode.OTHER_NODE_IS_OUT));
    }

    @Test
    void jeopardyNeedsConsent() {
        cvm.node("vx3").jeopardy = true;

        assertThat(obstacles())
                .containsExactly(needsConsent("vx", CvmCode.JEOPARDY, "vx3").withKind("jeopardy"));
    }

    @Test
    void aCurrentMirrorThatGoesWithTheNodeNeedsConsent() {
        mirrors(on("vx2"), on("vx3"));

        assertThat(obstacles())
                .containsExactly(needsConsent("dg1/vol1", RemainingCode.MIRROR_GOES, "p-vx2")
                        .withKind("plex p-vx2"));
    }

    @Test
    void aVolumeInAnUnknownStateNeedsConsent() {
        cvm.node("vx3").volumes = List.of(ill("dg1/vol2", "NOVEL"));

        assertThat(obstacles()).containsExactly(needsConsent("dg1/vol2", CvmCode.UNKNOWN_VOLUME_STATE, "NOVEL"));
    }

    @Test
    void anUnreadableSideProbeIsOnlyANote() {
        cvm.node("vx3").unread = List.of("vxstat is cut off");

        assertThat(planned()).contains(Finding.informs("vx3", CvmCode.PROBE_UNREAD, "vxstat is cut off"));
        assertThat(obstacles()).isEmpty();
    }
}
