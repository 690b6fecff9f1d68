package io.quiesce.story.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.automation.status.Readinesses;
import io.quiesce.automation.status.Scheduler;
import io.quiesce.core.basics.Starter;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Readiness;
import io.quiesce.core.facts.Readiness.Answer;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.RefusedAttempts;
import io.quiesce.remote.power.Power;
import io.quiesce.run.gate.CommandGate;
import io.quiesce.run.gate.GateRefusal;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunSources;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.runbooks.ReadOnlyEnds;
import io.quiesce.runbooks.Sketch;
import io.quiesce.runbooks.folder.RunbookFiles;
import io.quiesce.scenario.Desk;
import io.quiesce.steps.support.NodeMemos;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import io.quiesce.web.history.ClusterHistory;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.camunda.bpm.engine.repository.Resource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;
import org.w3c.dom.Element;

/** Plan-only runs, status runs, the schedule and timer starts. */
@Tag(Part.STORIES)
class ReadOnlyStoriesIT extends Story<ScriptedHosts> {

    private static final String SHUTDOWN = "hosts-shutdown";
    private static final Map<String, Object> PLAN_ONLY = Map.of("planOnly", true);
    private static final Duration INTERVAL = Duration.ofHours(6);

    private final List<String> deployments = new ArrayList<>();

    @Autowired
    private ApplicationContext beans;

    @Autowired
    private ReadOnlyRuns readOnly;

    @Autowired
    private Readinesses readinesses;

    @Autowired
    private Scheduler scheduler;

    @Autowired
    private RepositoryService repository;

    @Autowired
    private ManagementService jobs;

    @LocalServerPort
    private int port;

    ReadOnlyStoriesIT() {
        super(ScriptedHosts::new);
    }

    @AfterEach
    void forget() {
        deployments.forEach(id -> repository.deleteDeployment(id, true));
        List.of("schedule", "readiness", "refused_attempt")
                .forEach(table -> jdbc.sql("delete from " + table).update());
    }

    @Test
    void aPlanOnlyRunKeepsItsPlanAsksNobodyAndChangesNothing() {
        StoryRun run = start(SHUTDOWN, PLAN_ONLY);

        run.endsAt("PlanReady");

        assertThat(hosts.changes()).isEmpty();
        assertThat(run.column("select id_ from act_hi_taskinst where root_proc_inst_id_ = ?"))
                .isEmpty();
        assertThat(run.column("select kind from matter where root_id = ?")).isEmpty();
        assertThat(get("/runs/" + run.id() + "/plan.json").path("steps")).isNotEmpty();
        assertThat(get("/runs/" + run.id() + "/live").findValuesAsText("state")).contains("planned");
        assertThat(listed("state=planned&outcome=PlanReady")).contains(run.id());
        assertThat(listed("state=deleted") + listed("kind=maintenance")).doesNotContain(run.id());
    }

    @Test
    void theAnswerFollowsTheGravestFinding() {
        hosts.fault("db-1", Fault.CLOCK_SKEW);
        start(SHUTDOWN, PLAN_ONLY).endsAt("PlanHasWarnings");

        hosts.fault("db-2", Fault.UNREACHABLE);
        StoryRun blocked = start(SHUTDOWN, PLAN_ONLY);

        blocked.endsAt("PlanBlocked");
        assertThat(why(blocked)).startsWith("db-2: ");
    }

    @Test
    void aPlanOnlyRunKeepsNoRealRunOutAndIsNotKeptOut() {
        StoryRun early = start(SHUTDOWN, PLAN_ONLY);
        StoryRun real = start(SHUTDOWN);
        real.asks("Task_ApprovePlan");
        early.endsAt("PlanReady");

        start(SHUTDOWN, PLAN_ONLY).endsAt("PlanReady");

        assertThat(real.isLocked()).isTrue();
        real.approve().endsAt("End_HostsAreOff");
    }

    @Test
    void aPlanOnlyRunIsNotTheLastRunOfItsCluster() {
        StoryRun shutdown = start(SHUTDOWN).approve();
        shutdown.endsAt("End_HostsAreOff");

        StoryRun plan = start("hosts-restart", PLAN_ONLY);
        plan.endsAt("PlanReady");
        beans.getBean(Memos.class).forRun(plan.id()).add(NodeMemos.OFF, List.of("db-1"));

        assertThat(beans.getBean(ClusterHistory.class).endedRuns("hosts", 5).get("hosts"))
                .startsWith(shutdown.id())
                .doesNotContain(plan.id());
        assertThat(beans.getBean(Memos.class).findLatest(NodeMemos.OFF, "hosts", 1))
                .extracting(Memos.Dated::runId)
                .containsExactly(shutdown.id());
    }

    @Test
    void aWrongValueAndARunbookWithoutAPlanAreRefused() {
        deploy("hosts-look", "");

        assertThat(tryToStart(SHUTDOWN, Map.of("planOnly", "maybe")).message())
                .contains("Plan only (planOnly) is 'maybe', expected true or false");
        assertThat(tryToStart("hosts-look", PLAN_ONLY).message()).contains("'hosts-look' has no plan");
        assertThat(readOnly.findActive()).isEmpty();
    }

    @Test
    void aStatusRunbookThatWouldChangeAHostIsStoppedThere() {
        deploy("hosts-status", """
                <serviceTask id="Task_Work" camunda:asyncBefore="true" camunda:delegateExpression="${runCommand}">
                  <extensionElements><camunda:inputOutput>
                    <camunda:inputParameter name="nodes">db-1</camunda:inputParameter>
                    <camunda:inputParameter name="command">ledger stop</camunda:inputParameter>
                    <camunda:inputParameter name="acts">yes</camunda:inputParameter>
                  </camunda:inputOutput></extensionElements>
                </serviceTask>
                <boundaryEvent id="Failed" attachedToRef="Task_Work"><errorEventDefinition /></boundaryEvent>
                <endEvent id="End_Failed" />
                <sequenceFlow id="Flow_Failed" sourceRef="Failed" targetRef="End_Failed" />""");
        StoryRun run = start("hosts-status");
        assertThat(run.isLocked()).isFalse();

        run.until("its end", () -> readOnly.findActive().isEmpty());

        assertThat(hosts.changes()).isEmpty();
        assertThat(why(run)).contains("Task_Work would change a host");
    }

    @Test
    void theGuardLetsNoKindOfChangePassEvenForTheCleanUp() {
        StoryRun run = start(SHUTDOWN, PLAN_ONLY);
        Run context = new Run(
                new Origin(run.id(), "work", "Task_CleanUp", ""),
                Map.of(),
                0,
                Instant.EPOCH,
                hosts,
                beans.getBean(RunSources.class));
        CommandRunner guarded =
                beans.getBean(CommandGate.class).guard(context, beans.getBean("cleanUpRun", Step.class));
        Target node = new Target("hosts", "db-1");

        for (ThrowingCallable change : List.<ThrowingCallable>of(
                () -> guarded.run(node, Command.change("stop", "ledger stop", Duration.ofSeconds(5))),
                () -> new Power(guarded).switchOn(node))) {
            assertThatThrownBy(change)
                    .isInstanceOfSatisfying(
                            StepRefusedException.class,
                            refused ->
                                    assertThat(refused.failure().code()).isEqualTo(GateRefusal.READ_ONLY_RUN.code()));
        }

        run.endsAt("PlanUnknown");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aQuestionBeforeTheApprovalEndsTheRunAsUnknown() {
        deployCopy("hosts-shutdown-asking", sketch -> {
            Element preflight = sketch.byId("Task_SurveyHosts");
            sketch.insertBefore(
                    preflight, sketch.step(preflight, "notifyPeople", "groups", "operator", "text", "We begin."));
            Element question = sketch.add(sketch.byId("Task_SurveyHosts"), "userTask", "Task_Call");
            question.setAttribute("name", "Call the customer");
            question.setAttributeNS(Sketch.CAMUNDA, "camunda:candidateGroups", "operator");
            sketch.insertBefore(sketch.byId("Task_SurveyHosts"), question);
        });
        StoryRun run = start("hosts-shutdown-asking", PLAN_ONLY);

        run.endsAt("PlanUnknown");

        assertThat(why(run)).contains("'Call the customer'");
        assertThat(run.column("select step from work where root_id = ? and bean = 'notifyPeople'"))
                .hasSize(1);
        assertThat(run.column("select kind from matter where root_id = ?")).isEmpty();
        assertThat(run.column("select id_ from act_hi_taskinst where root_proc_inst_id_ = ?"))
                .isEmpty();
    }

    @Test
    void aFailureBeforeTheApprovalEndsTheRunWithItsText() {
        deployCopy("hosts-shutdown-failing", sketch -> {
            Element preflight = sketch.byId("Task_SurveyHosts");
            Element read =
                    sketch.step(preflight, "runCommand", "nodes", "db-2", "command", "ledger status", "acts", "no");
            sketch.insertBefore(preflight, read);
            Element failed = sketch.add(read, "boundaryEvent", "Failed");
            failed.setAttribute("attachedToRef", Sketch.id(read));
            sketch.error(failed);
            Sketch phase = Sketch.of(RunbookFiles.diagramsInJar().texts().get("stop-applications.bpmn"));
            Element question = sketch.copy(phase.byId("Task_ResolveFailure"), read);
            sketch.connect(failed, question);
            sketch.connect(question, sketch.add(read, "endEvent", "End_Failed"));
        });
        StoryRun run = start("hosts-shutdown-failing", PLAN_ONLY);

        run.endsAt("PlanUnknown");

        assertThat(why(run)).contains("db-2", "3");
    }

    @Test
    void aRunThatIsStuckIsEnded() {
        StoryRun run = start(SHUTDOWN, PLAN_ONLY);
        jobs.setJobRetries(
                jobs.createJobQuery().processInstanceId(run.id()).singleResult().getId(), 0);

        beans.getBean(ReadOnlyEnds.class).endStuckRuns();

        run.endsAt("PlanUnknown");
        assertThat(why(run)).contains("Task_SurveyHosts is stuck");
    }

    @Test
    void aRunThatHangsIsEnded() {
        deployCopy("hosts-shutdown-waiting", sketch -> {
            Element wait = sketch.add(sketch.byId("Task_SurveyHosts"), "intermediateCatchEvent", "Wait");
            sketch.timer(wait, "PT5H");
            sketch.insertBefore(sketch.byId("Task_SurveyHosts"), wait);
        });
        StoryRun run = start("hosts-shutdown-waiting", PLAN_ONLY);

        time.pass(Duration.ofMinutes(31));
        beans.getBean(ReadOnlyEnds.class).endStuckRuns();

        run.endsAt("PlanUnknown");
        assertThat(why(run)).contains("timed out");
    }

    @Test
    void anAbortEndsAPlanOnlyRunWithoutItsCleanUp() {
        StoryRun run = start(SHUTDOWN, PLAN_ONLY);

        run.abort();

        run.endsAt("Aborted");
        assertThat(run.column("select bean from work where root_id = ?")).isEmpty();
        assertThat(readOnly.findActive()).isEmpty();
    }

    @Test
    void peopleAreToldWhenReadinessChangesAndNotOnEachRun() {
        long before = notifications();
        assertThat(fire().answer()).isEqualTo(Answer.READY);
        assertThat(notifications()).as("only the refused restart").isEqualTo(before + 1);
        Readiness ready = fire();

        hosts.fault("db-2", Fault.UNREACHABLE);
        fire();
        Readiness blocked = fire();

        assertThat(blocked.answer()).isEqualTo(Answer.BLOCKED);
        assertThat(blocked.lastReadyAt()).isEqualTo(ready.checkedAt());
        assertThat(notifications()).isEqualTo(before + 2);
        assertThat(get("/readiness?cluster=hosts"))
                .extracting(
                        each -> each.path("runbook").asText(),
                        each -> each.path("answer").asText())
                .containsExactly(tuple("hosts-restart", "UNKNOWN"), tuple(SHUTDOWN, "BLOCKED"));
        assertThat(get("/readiness").path(0).path("reason").asText()).contains("drainLimit", "never");
        assertThat(new Desk(port, "operator").get("/readiness?cluster=nowhere").status())
                .isEqualTo(404);
        assertThat(listed("cluster=hosts")).doesNotContain(blocked.runId());
        assertThat(listed("kind=routine")).contains(blocked.runId(), Starter.SCHEDULE);
    }

    @Test
    void theScheduleStartsOneRunHoweverManyEnginesLookAndTimesHavePassed() {
        IntStream.range(0, 4).parallel().forEach(engine -> scheduler.startWhatIsDue());
        assertThat(readOnly.findActive()).hasSize(1);

        jdbc.sql("update schedule set last_at = ? where cluster = 'hosts'")
                .param(OffsetDateTime.parse("2020-01-01T00:00Z"))
                .update();
        scheduler.startWhatIsDue();
        assertThat(readOnly.findActive()).as("while the first is active").hasSize(1);

        time.runWhatIsDue();
        scheduler.startWhatIsDue();
        assertThat(readOnly.findActive()).as("catching up").hasSize(1);
        time.runWhatIsDue();
        scheduler.startWhatIsDue();
        assertThat(readOnly.findActive()).isEmpty();
    }

    @Test
    void readinessIsLeftAloneWhileARunHoldsTheCluster() {
        Readiness ready = fire();
        time.pass(INTERVAL);
        scheduler.startWhatIsDue();
        hosts.cutPower("db-2");

        start(SHUTDOWN).asks("Task_ApprovePlan");
        time.pass(INTERVAL);
        scheduler.startWhatIsDue();

        assertThat(readOnly.findActive()).isEmpty();
        assertThat(readinesses.findByCluster("hosts")).contains(ready);
    }

    @Test
    void noTableGrowsWithScheduledRuns() {
        IntStream.range(0, 7).forEach(each -> fire());
        Map<String, Long> before = rowsAfterPruning();

        IntStream.range(0, 3).forEach(each -> fire());

        assertThat(rowsAfterPruning())
                .containsKeys("ACT_HI_ACTINST", "COMMAND", "PLAN")
                .allSatisfy((table, rows) -> assertThat(rows).as(table).isLessThanOrEqualTo(before.get(table)));
        assertThat(get("/runs/" + fire().runId() + "/plan.json").path("steps")).isNotEmpty();
    }

    @Test
    void aRefusedTimerStartIsShownAndTheTimerFiresAgain() {
        deployTimer(Map.of("cluster", "hosts", "reason", "weekly test"));
        StoryRun holder = start(SHUTDOWN);
        holder.asks("Task_ApprovePlan");

        time.pass(Duration.ofMinutes(61));
        time.pass(Duration.ofMinutes(61));

        assertThat(beans.getBean(RefusedAttempts.class).findRecentTimerStarts())
                .singleElement()
                .satisfies(attempt -> assertThat(attempt.text()).startsWith("Linux hosts: shut down, hosts: "));
        assertThat(jobs.createJobQuery()
                        .processDefinitionKey("hosts-shutdown-hourly")
                        .list())
                .singleElement()
                .satisfies(next -> assertThat(next.getExceptionMessage()).isNull());

        holder.asks("Task_ApprovePlan").answer("reject");
        time.pass(Duration.ofMinutes(61));

        String run = jdbc.sql("select root_id from lease").query(String.class).single();
        assertThat(beans.getBean(RunList.class).find(run).orElseThrow())
                .extracting(RunFacts::person, RunFacts::cluster, RunFacts::reason)
                .containsExactly(Starter.TIMER, "hosts", "weekly test");
    }

    @Test
    void aPlanOnlyTimerGivesReadiness() {
        deployTimer(Map.of("cluster", "hosts", "reason", "weekly test", "planOnly", "true", "node", ""));

        time.pass(Duration.ofMinutes(61));

        assertThat(readinesses.findByCluster("hosts"))
                .extracting(Readiness::runbook, Readiness::answer)
                .containsExactly(tuple("hosts-shutdown-hourly", Answer.READY));
    }

    @Test
    void aFieldOfTheDiagramDoesNotTurnAPlanOnlyStartIntoARealOne() {
        deployTimer(Map.of("cluster", "hosts", "reason", "weekly test", "planOnly", "false"));

        start("hosts-shutdown-hourly", PLAN_ONLY).endsAt("PlanReady");
    }

    /** Lets the interval pass, and returns the readiness for a shutdown. */
    private Readiness fire() {
        time.pass(INTERVAL);
        scheduler.startWhatIsDue();
        time.runWhatIsDue();
        return readinesses.findByCluster("hosts").stream()
                .filter(each -> each.runbook().equals(SHUTDOWN))
                .findFirst()
                .orElseThrow();
    }

    /** Leaves out the engine's own metrics, which grow with time, and the queue of the word index. */
    private Map<String, Long> rowsAfterPruning() {
        ReflectionTestUtils.invokeMethod(beans.getBean("oldRuns"), "removeSurplus");
        String tables = """
                select table_name from information_schema.tables
                where table_schema = 'PUBLIC' and table_name not in ('ACT_RU_METER_LOG', 'UNREAD_COMMAND', 'RUN_WORD')""";
        Map<String, Long> rows = new TreeMap<>();
        jdbc.sql(tables).query(String.class).list().forEach(table -> rows.put(table, count('"' + table + '"')));
        // a real timer sums up the repeated refusals of other stories
        rows.put("AUDIT_EVENT", count("audit_event where details not like '%repeats%'"));
        rows.put("words of removed runs", count("run_word where root_id not in (select id_ from act_hi_procinst)"));
        return rows;
    }

    private long notifications() {
        return count("matter where kind = 'MESSAGE'");
    }

    private long count(String rows) {
        return jdbc.sql("select count(*) from " + rows).query(Long.class).single();
    }

    private String why(StoryRun run) {
        return readOnly.find(run.id()).map(ReadOnlyRun::why).orElseThrow();
    }

    private JsonNode get(String path) {
        Desk.Answer answer = new Desk(port, "operator").get(path);
        assertThat(answer.status()).as(path).isEqualTo(200);
        return answer.body();
    }

    private String listed(String query) {
        return new String(new Desk(port, "operator").file("/runs.csv?" + query), StandardCharsets.UTF_8);
    }

    private void deployTimer(Map<String, String> fields) {
        deployCopy("hosts-shutdown-hourly", sketch -> {
            Element start = sketch.byId("Start_Requested");
            start.removeAttributeNS(Sketch.CAMUNDA, "formRef");
            start.removeAttributeNS(Sketch.CAMUNDA, "formRefBinding");
            sketch.timer(start, "R/PT1H");
            sketch.turnInto("timeCycle", Sketch.within(start, "timeDuration").get(0));
            Element old = sketch.byId("Task_TakeLease");
            String[] inputs = fields.entrySet().stream()
                    .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                    .toArray(String[]::new);
            Element lock = sketch.step(old, "takeLease", inputs);
            lock.removeAttributeNS(Sketch.CAMUNDA, "asyncBefore");
            sketch.insertBefore(old, lock);
            sketch.takeOut(old);
            sketch.rename(lock, "Task_TakeLease");
        });
    }

    /** Deploys an edited copy of the shutdown, with the phases and forms of the original. */
    private void deployCopy(String id, Consumer<Sketch> edit) {
        String original = repository
                .createProcessDefinitionQuery()
                .processDefinitionKey(SHUTDOWN)
                .latestVersion()
                .singleResult()
                .getDeploymentId();
        DeploymentBuilder copy = repository.createDeployment();
        for (Resource file : repository.getDeploymentResources(original)) {
            String text = new String(file.getBytes(), StandardCharsets.UTF_8);
            if (text.contains("<bpmn:process id=\"" + SHUTDOWN + "\"")) {
                Sketch sketch = Sketch.of(text);
                sketch.byId(SHUTDOWN).setAttribute("id", id);
                edit.accept(sketch);
                copy.addString(id + ".bpmn", sketch.text());
            } else {
                copy.addString(file.getName(), text);
            }
        }
        deployments.add(copy.deploy().getId());
    }

    /** Deploys a runbook without a plan. Its work is a task with the id {@code Task_Work}, or nothing. */
    private void deploy(String id, String work) {
        String flows = work.isEmpty()
                ? "<sequenceFlow id='Flow_End' sourceRef='Task_TakeLease' targetRef='End_Done' />"
                : "<sequenceFlow id='Flow_Work' sourceRef='Task_TakeLease' targetRef='Task_Work' />"
                        + "<sequenceFlow id='Flow_End' sourceRef='Task_Work' targetRef='End_Done' />";
        String diagram = """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="test"
                    xmlns:camunda="http://camunda.org/schema/1.0/bpmn">
                  <process id="%s" name="Look" isExecutable="true" camunda:historyTimeToLive="P1D">
                    <startEvent id="Start" camunda:formRef="hosts-restart-start" camunda:formRefBinding="deployment" />
                    <sequenceFlow id="Flow_Start" sourceRef="Start" targetRef="Task_TakeLease" />
                    <serviceTask id="Task_TakeLease" camunda:delegateExpression="${takeLease}" />
                    %s %s
                    <endEvent id="End_Done" />
                  </process>
                </definitions>""".formatted(id, work, flows);
        deployments.add(repository
                .createDeployment()
                .addClasspathResource("forms/hosts-restart-start.form")
                .addString(id + ".bpmn", diagram)
                .deploy()
                .getId());
    }
}
