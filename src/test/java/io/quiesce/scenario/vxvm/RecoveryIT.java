package io.quiesce.scenario.vxvm;

import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.basics.Json;
import io.quiesce.scenario.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a crash, a run shows the volumes to resynchronise and their progress until the cluster is whole. */
@Tag("matrix")
class RecoveryIT extends VxScenarioIT {

    private Run startAssessment(String drainLimit) {
        return start(ASSESS, Map.of("cluster", cluster(), "reason", "vx-3 has crashed", "drainLimit", drainLimit));
    }

    /** Crashes vx-3 and slows the resynchronisation of its open volumes by this factor. */
    private void crashWithSlowResync(int factor) {
        hosts.fault("vx-1", "slow-resync", Map.of("factor", factor));
        crash("vx-3");
    }

    /** Returns the volume's progress text from each sample that lists it. */
    private List<String> progress(Run run, String volume) {
        List<String> progress = new ArrayList<>();
        for (JsonNode rows : samples(run, "recovery")) {
            rows.forEach(row -> {
                if (row.path("what").asText().equals(volume)) {
                    progress.add(row.path("left").asText());
                }
            });
        }
        return progress;
    }

    private static double number(String progress) {
        return Double.parseDouble(progress.substring(0, progress.indexOf(' ')));
    }

    @Test
    void aClusterThatIsWholeIsNotWatched() {
        Run run = startAssessment("PT30M");

        assertEnd(run, "End_NothingNeedsRecovery");
        assertThat(notes(run)).contains("No volume of vx-lab needs recovery.");
        assertThat(samples(run, "recovery")).isEmpty();
    }

    @Test
    void aPersonCanEndTheWatchIfTheClusterHasLeftTheInventory() {
        crashWithSlowResync(200);
        Run run = startAssessment("PT30M");
        awaitNote(run, "rawdg/rawvol needs recovery");

        jdbc.sql("update lease set cluster = 'vx-old' where root_id = ?")
                .param(run.id())
                .update();

        run.decide("operator", "Task_ResolveFailure", "abandon");
        assertThat(run.end()).isEqualTo("End_AssessmentWasAbandoned");
    }

    @Tag("ci")
    @Test
    void theResynchronisationAfterACrashIsWatchedToItsEnd() {
        crashWithSlowResync(200);

        Run run = startAssessment("PT30M");
        // this note comes after the notes for the other disk group
        awaitNote(run, "rawdg/rawvol needs recovery");
        hosts.fault("vx-1", "slow-resync", Map.of("factor", 20));
        // the volume with a log is done, the one without is not
        awaitUntil(() -> hosts.effects("resync done").size() == 2
                && progress(run, "oradg/archvol").stream().distinct().count() > 2);
        hosts.mend("vx-1", "slow-resync");

        assertEnd(run, "End_ClusterIsWhole");
        assertThat(notes(run))
                .anySatisfy(note -> assertThat(note).startsWith("vx-3 could not be asked: "))
                .anySatisfy(
                        note -> assertThat(note).contains("oradg/archvol needs recovery", "no log: the whole volume"))
                .anySatisfy(note -> assertThat(note).contains("oradg/oravol needs recovery", "short: dirty region log"))
                .anySatisfy(note -> assertThat(note).contains("rawdg/rawvol needs recovery", "short: FastResync"));
        assertThat(notes(run)).last().asString().contains("has anything to resynchronise any more; not asked: vx-3");
        assertThat(happened("resync done").subList(0, 2)).containsExactlyInAnyOrder("oradg/oravol", "rawdg/rawvol");
        assertThat(progress(run, "oradg/archvol"))
                .filteredOn(text -> text.endsWith("% done"))
                .extracting(RecoveryIT::number)
                .isSorted()
                .allSatisfy(percent -> assertThat(percent).isBetween(0.0, 100.0));
        assertThat(samples(run, "recovery")).last().isEqualTo(Json.array());
    }

    @Test
    void recoveryIoShowsProgressWhereNoSharedTaskIsListed() {
        hosts.nodes().forEach(node -> hosts.fault(node, "vxtask-unsupported", Map.of()));
        crashWithSlowResync(40);

        Run run = startAssessment("PT30M");
        awaitUntil(() -> progress(run, "oradg/archvol").size() > 1);
        hosts.mend("vx-1", "slow-resync");

        assertEnd(run, "End_ClusterIsWhole");
        List<String> progress = progress(run, "oradg/archvol");
        assertThat(progress).last().asString().endsWith("blocks so far");
        assertThat(progress.stream().filter(text -> text.contains("blocks")))
                .extracting(RecoveryIT::number)
                .isSorted();
    }

    /** One large volume may take hours without being stuck. In the lab, a drain is stuck after four seconds. */
    @Test
    void aSlowResynchronisationIsNotCalledStuck() {
        crashWithSlowResync(10);

        Run run = startAssessment("PT30M");

        assertEnd(run, "End_ClusterIsWhole");
        assertThat(jdbc.sql("select count(*) from ACT_HI_TASKINST where ROOT_PROC_INST_ID_ = ?")
                        .param(run.id())
                        .query(Long.class)
                        .single())
                .as("questions")
                .isZero();
    }

    @Test
    void aPersonDecidesWhetherToWaitOnWhenTheLimitIsOver() {
        crashWithSlowResync(40);
        Run run = startAssessment("PT1S");

        awaitUntil(
                () -> run.shown("Task_DecideLongRecovery", "drain").toString().contains("oradg/archvol"));
        run.decide("operator", "Task_DecideLongRecovery", "wait");
        hosts.mend("vx-1", "slow-resync");

        awaitUntil(run::ended);
        assertEnd(run, "End_ClusterIsWhole");
    }

    @Test
    void aResynchronisationThatDoesNotMoveIsCalledStuck() {
        crashWithSlowResync(1_000_000);
        Run run = startAssessment("PT30M");

        assertThat(run.shown("Task_DecideLongRecovery", "drain").asText()).contains("\"why\":\"stuck\"");
        run.decide("operator", "Task_DecideLongRecovery", "abandon");

        assertEnd(run, "End_AssessmentWasAbandoned");
        hosts.mend("vx-1", "slow-resync");
        awaitUntil(() -> hosts.effects("resync done").size() == 4);
    }

    @Test
    void anAbortEndsTheWatchAndTouchesNothing() {
        crashWithSlowResync(40);
        Run run = startAssessment("PT30M");
        awaitUntil(() -> !samples(run, "recovery").isEmpty());

        assertThat(run.abort("operator", "the cluster is looked at by somebody else")
                        .status())
                .isEqualTo(202);

        assertEnd(run, "End_AssessmentWasAborted");
        assertThat(notes(run)).contains("vx-1 is up").anySatisfy(note -> assertThat(note)
                .startsWith("vx-3 is "));
        assertThat(sent("vxvol")).isZero();
    }

    @Test
    void aPersonIsAskedIfNoMemberAnswersAndALookLaterIsEnough() {
        hosts.nodes().forEach(node -> hosts.fault(node, "unreachable", Map.of()));
        Run run = startAssessment("PT30M");

        run.assertThatFailure().hasReason(NO_ANSWER).mentions("vx-lab", "vx-1", "vx-4");
        hosts.nodes().forEach(node -> hosts.mend(node, "unreachable"));
        run.decide("operator", "Task_ResolveFailure", "retry");

        assertEnd(run, "End_ClusterIsWhole");
    }

    @Test
    void anAssessmentThatNobodyAnswersIsAbandoned() {
        hosts.nodes().forEach(node -> hosts.fault(node, "unreachable", Map.of()));
        Run run = startAssessment("PT30M");

        run.decide("operator", "Task_ResolveFailure", "abandon");

        assertEnd(run, "End_AssessmentWasAbandoned");
        assertThat(notes(run)).noneMatch(note -> note.startsWith("No volume"));
    }
}
