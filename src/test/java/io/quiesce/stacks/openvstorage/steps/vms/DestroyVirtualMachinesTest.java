package io.quiesce.stacks.openvstorage.steps.vms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Answer;
import io.quiesce.record.transcript.Answer.AnsweredTask;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.ForceToConfirm;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.Question;
import io.quiesce.record.transcript.TranscriptsInMemory;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.lock.PlansInMemory;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunSources;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.steps.SpareNodes;
import io.quiesce.steps.machines.EngineHost;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.planning.PlanFixtures;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/** The nodes e1 and e2 both run guests with the names vm0 to vm101. */
class DestroyVirtualMachinesTest {

    private static final String RUN = "run of ovs";

    private final DataSource database = PlansInMemory.database();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final Decisions decisions = TranscriptsInMemory.decisions(jdbc, Clock.systemUTC());
    private final Plans plans = PlansInMemory.plans(database, Clock.systemUTC());
    private final BmcsInMemory locks = new BmcsInMemory(database);
    private final NewPlans approved = new NewPlans(plans, run -> PlanFixtures.NOTHING_DRAWN, PlanFixtures.DRAINS);
    private final PlanCheck check = PlanFixtures.planCheck(
            locks,
            plans,
            ShutdownPreflightResult.class,
            () -> plans.find(RUN).orElseThrow().hash());
    private final OpenChanges openChanges = new OpenChanges(
            jdbc,
            TranscriptsInMemory.transcript(jdbc, new DataSourceTransactionManager(database), Clock.systemUTC()),
            Clock.systemUTC(),
            new Inventory(List.of()));
    private final ScriptedCommandRunner nodes = new ScriptedCommandRunner();

    @BeforeEach
    void approveAShutdown() {
        locks.hold("ovs");
        List<NodeToPowerOff> extras = List.of(new NodeToPowerOff("e1", "id-1"), new NodeToPowerOff("e2", "id-2"));
        ShutdownPlan plan = new ShutdownPlan(
                "ovs", "", List.of(), List.of(), List.of(), extras, List.of(), List.of(), List.of(), Map.of(),
                List.of());
        approved.save(
                RUN,
                new ShutdownPreflightResult(plan, List.of(), Map.of(), Map.of(), List.of(), List.of(), null, null),
                new PlanFixtures.Look(ShutdownPreflightResult.class),
                new PlanView("Shut down", "a test", "olga", "30 min", null, null, List.of(), List.of(), null, null));
        plans.approve(RUN, "olga");

        String guest = "@domain 0\n|vm%1$d\n|Name: vm%1$d\n|State: running\n|Autostart: disable\n|Managed save: no\n";
        nodes.when(".*list --all.*")
                .prints(IntStream.rangeClosed(0, 101)
                        .mapToObj(guest::formatted)
                        .collect(Collectors.joining("", "@nfs 0\n@list 0\n", "@end 0\n")));
        nodes.when(".*v destroy .*").prints("destroyed\n");
    }

    @Test
    void destroysTheListedGuestsButNeitherALaterOneNorANamesakeOnAnotherNode() {
        Set<String> listed = IntStream.range(0, 101).mapToObj(i -> "e1/vm" + i).collect(Collectors.toSet());
        force(listed, Optional.of("arno"));

        assertThat(destroy()).isEqualTo(Outcome.done());

        assertThat(destroyed()).containsExactlyInAnyOrderElementsOf(listed);
        assertThat(openChanges.findByCluster("ovs"))
                .map(change -> change.node() + "/" + change.name())
                .containsExactlyInAnyOrderElementsOf(listed);
    }

    @Test
    void anEmptyListCoversNoGuest() {
        force(Set.of(), Optional.of("arno"));

        assertThat(destroy()).isEqualTo(Outcome.done());

        assertThat(destroyed()).isEmpty();
    }

    @Test
    void refusesWithoutASecondPerson() {
        force(Set.of("e1/vm0"), Optional.empty());

        assertThatThrownBy(this::destroy).isInstanceOf(StepRefusedException.class);

        assertThat(nodes.asked()).isEmpty();
    }

    private void force(Set<String> guests, Optional<String> confirmedBy) {
        AnsweredTask task = new AnsweredTask(RUN, RUN, "first", "Task_DecideLongVmDrain", Question.LONG_WAIT);
        DecisionScope scope = new DecisionScope("sampleVirtualMachines", guests);
        decisions.record(new Answer(task, "olga", "destroy", "", "{}", scope, Optional.of("destroy")));
        ForceToConfirm toConfirm = new ForceToConfirm(jdbc);
        toConfirm.assign(RUN, RUN, "second");
        toConfirm.close(RUN, "second", confirmedBy);
    }

    private Outcome destroy() {
        GuestsOfPlan guests = new GuestsOfPlan(new SpareNodes(), new EngineHost());
        RunSources services = RunsInMemory.sources(locks, new Inventory(List.of()), check, Clock.systemUTC());
        return new DestroyVirtualMachines(guests)
                .run(new Run(
                        new Origin(RUN, "work", "Task_Destroy", "olga"), Map.of(), 0, Instant.EPOCH, nodes, services));
    }

    /** Returns the guests that got a change, each as {@code node/name}. */
    private List<String> destroyed() {
        return nodes.asked().stream()
                .filter(asked -> asked.command().kind().isChange())
                .map(asked ->
                        asked.target().node() + "/" + asked.command().id().replaceAll("^vm-destroy-|-[0-9a-f]{8}$", ""))
                .toList();
    }
}
