package io.quiesce.story.vxvm;

import static io.quiesce.story.scripted.ScriptedVcs.CVM;
import static io.quiesce.story.scripted.ScriptedVcs.DATABASE;
import static io.quiesce.story.scripted.ScriptedVcs.MOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.ReleasedDiagrams;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.support.Part;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.camunda.bpm.engine.RepositoryService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;

/** A user's copies of the Veritas diagrams of earlier releases work with today's steps and forms. */
@Tag(Part.STORIES)
class CopiedDiagramStoriesIT extends Story<ScriptedVcs> {

    private static final List<String> RELEASES = List.of("1.2.0", "1.3.0");

    /** Which diagrams the user has copied. The others are today's. */
    enum Copied {
        ALL("*"),
        CALLERS("{vxvm-*,prepare-leave.*}"),
        PHASES("{halt-applications,close-volumes,put-groups-back,wait-for-groups}.*");

        private final String glob;

        Copied(String glob) {
            this.glob = glob;
        }
    }

    private final ReleasedDiagrams copies = new ReleasedDiagrams();

    @Autowired
    private RepositoryService repository;

    CopiedDiagramStoriesIT() {
        super(ScriptedVcs::new);
    }

    @AfterEach
    void removeCopies() {
        copies.removeFrom(repository);
    }

    static Stream<Arguments> copiesOfEachRelease() {
        return RELEASES.stream()
                .flatMap(release -> Stream.of(Copied.values()).map(copied -> Arguments.of(release, copied)));
    }

    @ParameterizedTest
    @MethodSource("copiesOfEachRelease")
    void aNodeLeavesAndRejoins(String release, Copied copied) throws IOException {
        startCopy("vxvm-clean-leave", release, copied).approve().endsAt("End_NodeHasLeftCleanly");

        assertThat(hosts.changes()).containsExactly("switch oradb vb-1", "halt batch", "unmount vb-2", "leave vb-2");
        assertThat(hosts.groupsOn("vb-1")).contains(DATABASE);

        StoryRun rejoin = startCopy("vxvm-rejoin", release, copied).approve();

        rejoin.endsAt("End_NodeIsBack");
        assertRestoredBy(rejoin);
    }

    @ParameterizedTest
    @MethodSource("copiesOfEachRelease")
    void aNodeIsRebooted(String release, Copied copied) throws IOException {
        StoryRun run = startCopy("vxvm-reboot-node", release, copied).approve();

        run.endsAt("End_NodeIsBack");
        assertThat(hosts.changes()).containsSubsequence("leave vb-2", "reboot vb-2", "join vb-2");
        assertRestoredBy(run);
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void aGroupThatDoesNotStopLeadsToAQuestionAndKeepsTheNodeIn(String release) throws IOException {
        hosts.fault("vb-2", Fault.GROUP_DOES_NOT_STOP);
        StoryRun run = startCopy("vxvm-clean-leave", release, Copied.ALL).approve();

        run.until("a question", () -> !run.questions().isEmpty());
        run.asks(run.questions().get(0)).answer("abandon");
        run.asks("Task_DecidePutBack").answer("leave-as-is");

        run.endsAt("End_LeaveWasAbandoned");
        assertThat(hosts.changes()).doesNotContain("unmount vb-2", "leave vb-2");
    }

    private void assertRestoredBy(StoryRun run) {
        assertThat(hosts.groupsOn("vb-2")).containsExactlyInAnyOrder(CVM, MOUNT, DATABASE);
        assertThat(hosts.runs("batch")).isTrue();
        assertThat(run.openChanges()).isEmpty();
    }

    private StoryRun startCopy(String runbook, String release, Copied copied) throws IOException {
        copies.deploy(engine(), runbook, release, copied.glob);
        return start(runbook, Map.of("node", "vb-2"));
    }
}
