package io.quiesce.record.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.Answer.AnsweredTask;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class DecisionsTest {

    private static final String RUN = "run";
    private static final DecisionScope TWO_GUESTS =
            new DecisionScope("sampleVirtualMachines", Set.of("n1/web", "n2/db"));

    private final DataSource database = database();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final Decisions decisions = TranscriptsInMemory.decisions(jdbc, Clock.systemUTC());
    private final ForceToConfirm toConfirm = new ForceToConfirm(jdbc);

    DataSource database() {
        return TestRows.emptyDatabase();
    }

    @BeforeEach
    void migrate() {
        TestRows.migrate(database, "latest");
    }

    private void decide(Question question, String choice, DecisionScope scope) {
        AnsweredTask task = new AnsweredTask(RUN, "phase", "t", "Task_Any", question);
        decisions.record(new Answer(task, "olga", choice, "", "{}", scope, Optional.empty()));
    }

    private void askForForce(String instance, String choice, DecisionScope scope) {
        AnsweredTask task = new AnsweredTask(RUN, instance, "t", "Task_Any", Question.LONG_WAIT);
        decisions.record(new Answer(task, "olga", choice, "", "{}", scope, Optional.of(choice)));
    }

    private void force(String task, String choice, DecisionScope scope, Optional<String> confirmedBy) {
        askForForce("phase", choice, scope);
        toConfirm.assign(RUN, "phase", task);
        toConfirm.close(RUN, task, confirmedBy);
    }

    private void work(String id, String bean) {
        String sql = """
                insert into work (id, root_id, instance_id, runbook, step, bean, person, inputs, state, due_at, round,
                    created_at)
                values (?, 'run', 'phase', 'r', 's', ?, 'p', '{}', 'RUNNING', current_timestamp, 0, current_timestamp)""";
        jdbc.sql(sql).params(id, bean).update();
    }

    @Test
    void aForceKeepsItsWholeSetAndWhoConfirmedIt() {
        Set<String> guests = IntStream.range(0, 5000).mapToObj(n -> "n1/vm" + n).collect(Collectors.toSet());

        force("c1", "destroy", new DecisionScope("sampleVirtualMachines", guests), Optional.of("arno"));

        Decision force = decisions.forRun(RUN).findConfirmed("destroy").orElseThrow();
        assertThat(force.objects()).isEqualTo(guests);
        assertThat(force.question()).isEqualTo(Question.LONG_WAIT);
        assertThat(force.person()).isEqualTo("olga");
        assertThat(force.confirmedBy()).contains("arno");
        assertThat(decisions.forRun("another run").findConfirmed("destroy")).isEmpty();
    }

    @Test
    void aForceOutlivesDecisionsAboutOtherStepsButNotOneAboutItsOwn() {
        force("c1", "destroy", TWO_GUESTS, Optional.of("arno"));

        decide(Question.RESOLVE_FAILURE, "retry", new DecisionScope("actByCommand", Set.of("n1")));
        assertThat(decisions.forRun(RUN).findConfirmed("destroy")).isPresent();

        decide(Question.LONG_WAIT, "wait", new DecisionScope("sampleVirtualMachines", Set.of()));
        assertThat(decisions.forRun(RUN).findConfirmed("destroy")).isEmpty();
    }

    @Test
    void aRefusedRequestEndsAnEarlierConsent() {
        force("c1", "destroy", TWO_GUESTS, Optional.of("arno"));
        force("c2", "destroy", TWO_GUESTS, Optional.empty());

        assertThat(decisions.forRun(RUN).findConfirmed("destroy")).isEmpty();
    }

    @Test
    void eachConfirmationAnswersTheRequestOfItsOwnPhase() {
        askForForce("guests", "destroy", TWO_GUESTS);
        askForForce("wait", "proceed", new DecisionScope("sampleCommand", Set.of()));
        toConfirm.assign(RUN, "guests", "c1");
        toConfirm.assign(RUN, "wait", "c2");

        toConfirm.close(RUN, "c2", Optional.of("arno"));

        assertThat(toConfirm.findByTask(RUN, "c1")).contains(new ForcefulDecision("olga", "destroy"));
        assertThat(decisions.forRun(RUN).findConfirmed("proceed")).isPresent();
        assertThat(decisions.forRun(RUN).findConfirmed("destroy")).isEmpty();
    }

    @Test
    void aSkipAppliesToItsStepAndOnlyIfItCounts() {
        decide(Question.RESOLVE_FAILURE, "skip", new DecisionScope("shutDownHosts", Set.of("n1")));
        decide(Question.RESOLVE_FAILURE, "skip", new DecisionScope("beginFlush", Set.of("vp/a")));
        decide(Question.RESOLVE_FAILURE, "retry", new DecisionScope("shutDownHosts", Set.of("n2")));
        force("c1", "skip", new DecisionScope("shutDownHosts", Set.of("n3")), Optional.empty());

        assertThat(decisions.forRun(RUN).skipped(Set.of("shutDownHosts"))).containsExactly("n1");
        assertThat(decisions.forRun(RUN).skipped()).containsExactly("n1", "vp/a");
    }

    @Test
    void aRetryAcceptsTheUnclearNodesOfItsOwnStep() {
        work("off", "shutDownHosts");
        work("other", "powerOffNodes");
        decide(Question.RESOLVE_FAILURE, "retry", new DecisionScope("shutDownHosts", Set.of("n1", "n2"), Set.of("n2")));
        decide(Question.CUSTOM, "yes", DecisionScope.NONE);

        assertThat(decisions.retriedUnclear(RUN, "off")).containsExactly("n2");
        assertThat(decisions.retriedUnclear(RUN, "other")).isEmpty();
    }

    @Test
    void aListKnowsSinceWhenEachObjectHasBeenOnIt() {
        work("w", "sampleVirtualMachines");
        ObjectLists lists = new ObjectLists(jdbc);

        lists.replace("w", "guests", listed("stays", "returns"), Instant.ofEpochSecond(10));
        lists.replace("w", "guests", listed("stays", "new"), Instant.ofEpochSecond(20));
        lists.replace("w", "guests", listed("stays", "new", "returns"), Instant.ofEpochSecond(30));

        ObjectLists.ObjectList list =
                lists.findInInstance(RUN, "phase", "guests").orElseThrow();
        assertThat(list.step()).isEqualTo("sampleVirtualMachines");
        assertThat(list.objects())
                .extracting(object -> object.since().getEpochSecond())
                .containsExactly(0L, 20L, 30L);
        assertThat(lists.findInInstance(RUN, "another phase", "guests")).isEmpty();
    }

    private static List<ListedObject> listed(String... keys) {
        return List.of(keys).stream().map(key -> ListedObject.of(key, key)).toList();
    }
}
