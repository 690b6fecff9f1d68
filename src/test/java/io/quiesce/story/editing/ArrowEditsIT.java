package io.quiesce.story.editing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.remote.power.Power;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.refusals.DeploymentRefusedException;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.MovableClock;
import io.quiesce.scenario.Run;
import io.quiesce.story.RedrawnRunbooks;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.StoryWire;
import io.quiesce.story.Timeline;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ProcessEngineException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ApplicationContext;

/**
 * Each arrow of each shipped diagram is deleted, and then led elsewhere. The rules refuse the edit, or its run says only
 * what is true of the hosts. An edit that only the rules about arrows refuse is run without them, too.
 */
@Tag(Part.STORIES)
class ArrowEditsIT extends SeriesStory<ScriptedHosts> {

    private static final int MAX_ANSWERS = 6;
    private static final int MAX_WAITS = 150;
    private static final int USUAL_COMMANDS = 600;
    private static final int MAX_JOBS = 3000;

    /** The engine stops a token at a gateway whose variable the skipped steps would have set. */
    private static final String UNSET_VARIABLE = "Cannot resolve identifier";

    private static final Map<String, String> NODES =
            Map.of("hosts", "db-1", "ceph", "ce-4", "ovs", "ovs-e1", "vx", "vb-2");

    /** The runbook that each way back undoes. */
    private static final Map<String, String> UNDOES = Map.of(
            "hosts-restart",
            "hosts-shutdown",
            "ceph-restart",
            "ceph-shutdown",
            "ceph-start-host",
            "ceph-stop-host",
            "open-vstorage-restart",
            "open-vstorage-shutdown",
            "site-restart",
            "site-shutdown",
            "vxvm-restart",
            "vxvm-shutdown",
            "vxvm-rejoin",
            "vxvm-clean-leave");

    private RedrawnRunbooks runbooks;
    private ScriptedVxvm veritas;
    private List<ScriptedCluster> clusters;

    /** While a run is in this process, its changes fail. */
    private volatile String troubled = "";

    ArrowEditsIT() {
        super(ScriptedHosts::new);
    }

    /** {@code -Dedits.all=true} tries all edits, and {@code -Dedits.seed} draws others. */
    static Stream<ArrowEdit> edits() {
        Random random = new Random(Long.getLong("edits.seed", 1));
        List<ArrowEdit> all = ArrowEdit.all(random);
        assertThat(all).hasSizeGreaterThan(2000);
        all.removeIf(edit -> !edit.toString().matches(System.getProperty("edits.only", ".*")));
        Collections.shuffle(all, random);
        return all.stream()
                .limit(Boolean.getBoolean("edits.all") ? all.size() : Integer.getInteger("edits.sample", 60));
    }

    @BeforeEach
    void connect(ApplicationContext beans) {
        MovableClock clock = beans.getBean(MovableClock.class);
        AtomicInteger commands = new AtomicInteger();
        runbooks = new RedrawnRunbooks(beans);
        veritas = new ScriptedVxvm(clock);
        clusters = List.of(hosts, new ScriptedCeph(clock), new ScriptedOpenVStorage(clock), veritas);
        beans.getBean(StoryWire.class).connect(new CommandRunner() {
            @Override
            public CommandResult run(Target target, Command command) {
                // a drain that polls without its timer ends only if its commands take time
                if (commands.incrementAndGet() > USUAL_COMMANDS) {
                    clock.putForward(Duration.ofSeconds(1));
                }
                return (command.kind().isChange() || Power.isChange(command)) && isInTroubledProcess()
                        ? ScriptedCluster.exits(1, "Input/output error")
                        : cluster(target.cluster()).run(target, command);
            }

            @Override
            public void forget(Target target, String id) {
                cluster(target.cluster()).forget(target, id);
            }

            @Override
            public CommandResult stop(Target target, String idPrefix) {
                return cluster(target.cluster()).stop(target, idPrefix);
            }
        });
    }

    @AfterEach
    void returnToShipped() {
        runbooks.removeAll();
    }

    @ParameterizedTest
    @MethodSource("edits")
    void isRefusedOrEndsTruthfully(ArrowEdit edit) {
        Map<String, String> files = edit.files();
        try {
            runbooks.deployUnchecked(files);
        } catch (DeploymentRefusedException refused) {
            assertThat(refused.violations()).isNotEmpty();
            return;
        }
        // a status run reports the checks that it makes, and a branch may lead past one that another branch reaches
        if (edit.runbook().endsWith("-status")) {
            assertThat(!Shipped.broken(files).isEmpty() || !edit.target().isEmpty())
                    .as("a deleted arrow is refused")
                    .isTrue();
            return;
        }
        if (UNDOES.containsKey(edit.runbook())) {
            String earlier = UNDOES.get(edit.runbook());
            play(storyOf(new Desk(port, "operator").start(earlier, valuesFor(earlier))), "approve");
        }
        String answer = edit.answerThatTakesIt();
        troubled = answer.matches("skip|abandon") ? edit.process() : "";

        Desk.Answer started = new Desk(port, "operator").start(edit.runbook(), valuesFor(edit.runbook()));
        if (!started.ok()) {
            assertThat(started.message()).contains(UNSET_VARIABLE);
            return;
        }
        StoryRun run = storyOf(started);
        time.limitJobs(MAX_JOBS);
        try {
            play(run, answer);
        } catch (Timeline.GoesRound endless) {
            assertThat(Shipped.broken(files))
                    .as("the rules that refuse an endless run")
                    .isNotEmpty();
        } catch (ProcessEngineException incident) {
            assertThat(incident.getMessage())
                    .containsAnyOf(
                            UNSET_VARIABLE, "No outgoing sequence flow", "was not configured with a valid duration");
        }

        judge(edit, run);
    }

    private static Map<String, Object> valuesFor(String runbook) {
        String cluster = clusterOf(runbook);
        Map<String, Object> values = new HashMap<>(Map.of("cluster", cluster, "reason", "work"));
        if (isForOneNode(runbook)) {
            values.put("node", NODES.get(cluster));
        }
        return values;
    }

    private StoryRun storyOf(Desk.Answer started) {
        assertThat(started.ok()).as(started.message()).isTrue();
        JsonNode run = started.body();
        return new StoryRun(
                new Run(port, run.path("id").asText(), run.path("businessKey").asText()), port, time, jdbc);
    }

    /** Gives this answer wherever it is offered, and otherwise approves or gives up. */
    private void play(StoryRun run, String preferred) {
        for (int answers = 0; answers < MAX_ANSWERS; answers++) {
            int[] waits = {0};
            time.runUntil(() -> !run.questions().isEmpty() || !run.isLocked() || ++waits[0] > MAX_WAITS);
            if (run.questions().isEmpty()) {
                return;
            }
            List<String> offered = run.page("questions").at("/0/choices").findValuesAsText("value");
            offered.removeAll(run.refusedChoices());
            Optional<String> choice = Stream.of(preferred, "approve", "abandon", "leave-as-is", "accept", "reject")
                    .filter(offered::contains)
                    .findFirst();
            if (choice.isEmpty() || !run.asks(run.questions().get(0)).accepts(choice.get())) {
                return;
            }
        }
    }

    private void judge(ArrowEdit edit, StoryRun run) {
        JsonNode answer = run.page("live").path("answer");
        String headline = answer.path("headline").asText();
        boolean isGreen = answer.path("tone").asText().equals("good");
        System.out.printf("%s: %s, %s%n", edit, answer.path("word").asText(), headline);
        if (!isGreen && !answer.path("tone").asText().equals("remarks")) {
            return;
        }
        String cluster = clusterOf(edit.runbook());
        List<ScriptedCluster> own = cluster.equals("campus") ? clusters : List.of(cluster(cluster));
        List<String> off = own.stream().flatMap(each -> each.off().stream()).toList();
        List<String> nodes = isForOneNode(edit.runbook())
                ? List.of(NODES.get(cluster))
                : own.stream()
                        .flatMap(each -> each.nodes().stream())
                        .filter(node -> !Set.of("ce-c1", "ovs-b1").contains(node))
                        .toList();
        if (headline.matches(".*: \\w+ (is|are) off.*") && !headline.contains("not powered off")) {
            assertThat(off).as(headline).containsAll(nodes);
        }
        if (headline.contains("has left")) {
            assertThat(veritas.isMember(nodes.get(0))).as(headline).isFalse();
        }
        if (isGreen) {
            assertThat(run.decisions()).as(headline).noneMatch(decision -> decision.matches(".* (reject|abandon)"));
        }
        if (isGreen && headline.matches(".* (is|are) back.*")) {
            assertThat(off).as(headline).doesNotContainAnyElementsOf(nodes);
            assertThat(veritas.nodes()).as(headline).allMatch(veritas::isMember);
        }
        if (isGreen && headline.contains("are rebooted")) {
            assertThat(own.get(0).changes("reboot")).as(headline).containsAll(nodes);
        }
    }

    private boolean isInTroubledProcess() {
        return !troubled.isEmpty()
                && !jdbc.sql(
                                "select id_ from act_ru_execution where proc_def_id_ in (select id_ from act_re_procdef where key_ = ?)")
                        .param(troubled)
                        .query(String.class)
                        .list()
                        .isEmpty();
    }

    private ScriptedCluster cluster(String name) {
        return clusters.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static String clusterOf(String runbook) {
        String stack = runbook.split("-")[0];
        return Map.of("open", "ovs", "vxvm", "vx", "site", "campus").getOrDefault(stack, stack);
    }

    private static boolean isForOneNode(String runbook) {
        return runbook.matches(".*-(host|node|server|leave|rejoin)");
    }
}
