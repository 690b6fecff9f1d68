package io.quiesce.steps.lifecycle;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.Engine;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.run.reload.InventoryInForce;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.runbooks.questions.Respondent;
import io.quiesce.steps.support.LeaveOut;
import io.quiesce.steps.support.Placeholders;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.camunda.bpm.engine.impl.identity.Authentication;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Validates the start and takes the cluster lock. A runbook that another one calls uses the caller's lock. */
@Described(
        name = "Lock cluster",
        keywords = {"lease", "start"},
        version = 3,
        text =
                "Validates the start variables and takes the cluster lock. The start is refused if a "
                        + "variable is wrong or another run holds the lock. It must be the first task of a "
                        + "runbook, and is the only step that is not asynchronous. The runbook decides which "
                        + "variables there are. A plan-only run and a status run take no lock, and a run with notBefore takes it at its time.",
        inputs = {
            @Described.Input(
                    name = "cluster",
                    label = "Cluster",
                    text = "Which cluster of the inventory.",
                    kind = InputKind.TEXT,
                    required = true,
                    variable = true),
            @Described.Input(
                    name = "reason",
                    label = "Reason",
                    text = "Why, in up to 2000 characters.",
                    kind = InputKind.TEXT,
                    required = true,
                    variable = true),
            @Described.Input(
                    name = "planOnly",
                    label = "Plan only",
                    text = "Whether the run ends at its approval, with its plan and without a change.",
                    kind = InputKind.CHOICE,
                    variable = true,
                    defaultValue = "false",
                    choices = {"true", "false"}),
            @Described.Input(
                    name = "notBefore",
                    label = "Start at",
                    text = "The time at which the approved plan begins, such as 02:00. Empty means at once.",
                    kind = InputKind.TEXT,
                    variable = true),
            @Described.Input(
                    name = "drainLimit",
                    label = "Drain limit",
                    text = "How long a drain may take before a person is asked; the maximum is 7 days.",
                    kind = InputKind.DURATION,
                    variable = true,
                    defaultValue = "PT30M"),
            @Described.Input(
                    name = "node",
                    label = "Node",
                    text = "The target node, if the runbook takes one.",
                    kind = InputKind.TEXT,
                    variable = true),
            @Described.Input(
                    name = LeaveOut.SETTING,
                    label = "Leave out",
                    text = "Nodes, vPools and applications that the run leaves out, as names separated by commas.",
                    kind = InputKind.TEXT,
                    variable = true),
            @Described.Input(
                    name = "powerOffBackend",
                    label = "Power off backend",
                    text = "Whether a shutdown powers the backend nodes off too.",
                    kind = InputKind.CHOICE,
                    variable = true,
                    defaultValue = "false",
                    choices = {"true", "false"}),
            @Described.Input(
                    name = "serviceGroups",
                    label = "Service groups",
                    text = "What happens to service groups when a node leaves.",
                    kind = InputKind.CHOICE,
                    variable = true,
                    defaultValue = "switch",
                    choices = {"switch", "offline"}),
            @Described.Input(
                    name = "movedGroups",
                    label = "Moved groups",
                    text =
                            "Whether the service groups that a leave has moved return to their node, or stay where they run.",
                    kind = InputKind.CHOICE,
                    variable = true,
                    defaultValue = "return",
                    choices = {"return", "stay"}),
            @Described.Input(
                    name = "vms",
                    label = "Virtual machines",
                    text = "What happens to virtual machines when a node is stopped.",
                    kind = InputKind.CHOICE,
                    variable = true,
                    defaultValue = "stop",
                    choices = {"stop", "refuse"})
        },
        sets = {
            @Described.Sets(name = "drainLimit", text = "the limit as given, or its default"),
            @Described.Sets(name = "planOnly", text = "as given, or its default"),
            @Described.Sets(name = "notBefore", text = "the time as given"),
            @Described.Sets(name = "node", text = "the node as given"),
            @Described.Sets(name = LeaveOut.SETTING, text = "the names as given"),
            @Described.Sets(name = "powerOffBackend", text = "as given, or its default"),
            @Described.Sets(name = "serviceGroups", text = "as given, or its default"),
            @Described.Sets(name = "movedGroups", text = "as given, or its default"),
            @Described.Sets(name = "vms", text = "as given, or its default")
        },
        raisesStepFailed = false)
@Component
record TakeLease(
        StartCheck check,
        ClusterLocks locks,
        Memos memos,
        Transcript transcript,
        Engine engine,
        Clock clock,
        ReadOnlyRuns readOnlyRuns,
        ChildRuns children,
        InventoryInForce inForce,
        SecondPersonStart secondPerson,
        StartRights rights,
        AuditLog audit,
        ClusterLocker locker,
        TimedStart timed)
        implements JavaDelegate {

    @Override
    public void execute(DelegateExecution execution) {
        String runId = ((ExecutionEntity) execution).getRootProcessInstanceId();
        if (!runId.equals(execution.getProcessInstanceId())) {
            // throws if the calling run holds no cluster lock
            locks.requireByRun(runId);
            return;
        }
        // apply any inventory change that was deferred until the previous run ended
        inForce.catchUp();
        ProcessDefinition definition = ((ExecutionEntity) execution).getProcessDefinition();
        StartCheck.CheckedStart start = check.check(definition, given(execution));
        secondPerson.checkStart(
                definition,
                start.variables().cluster(),
                start.readOnly().isPresent(),
                Respondent.current(execution.getProcessEngineServices()));
        take(execution, definition, start.variables(), start.readOnly(), start.window());
        Placeholders.saveStartFields(memos.forRun(runId), start.furtherFields());
    }

    /**
     * The inputs of the task override the start variables, but never turn a plan-only run into a real one. An empty
     * input is ignored, since an element template writes all of its inputs.
     */
    private static Map<String, @Nullable Object> given(DelegateExecution execution) {
        Map<String, @Nullable Object> given =
                new TreeMap<>(execution.getProcessInstance().getVariables());
        boolean planOnly = String.valueOf(given.get("planOnly")).strip().equals("true");
        execution.getVariables().forEach((name, value) -> {
            if (value != null && !(planOnly && name.equals("planOnly"))) {
                given.put(name, value);
            }
        });
        return given;
    }

    private void take(
            DelegateExecution execution,
            ProcessDefinition runbook,
            StartVariables start,
            Optional<ReadOnlyRun.Kind> readOnly,
            Optional<TimeWindow> window) {
        String runId = execution.getProcessInstanceId();
        String cluster = start.cluster();
        ClusterLock lock = new ClusterLock(
                cluster, runId, runbook.getKey(), person(), start.reason(), start.settings(), Instant.now(clock));
        Optional<ChildRun> child = children.claim(lock, runbook.getId());
        Respondent starter = Respondent.current(execution.getProcessEngineServices());
        rights.require(starter, runbook, lock, readOnly, child);
        boolean routine = readOnly.filter(kind -> child.isPresent() || isRoutine(lock, kind))
                .isPresent();
        if (readOnly.isPresent()) {
            readOnlyRuns.begin(lock, readOnly.get(), routine);
        } else if (window.isPresent()) {
            timed.schedule(lock, window.get());
        } else {
            acquireLock(lock, runbook, child, starter);
        }
        if (!routine) {
            audit.record(started(lock, runbook, start)
                    .with(
                            WaitingRun.NOT_BEFORE,
                            window.map(its -> its.notBefore().toString()).orElse(""))
                    .with("parent", child.map(ChildRun::parentId).orElse("")));
        }
        transcript.indexStart(runId, start.nodes(), start.reason());
        execution.setProcessBusinessKey(start.businessKey());
        setVariables(execution.getProcessInstance(), start);
    }

    private static AuditEvent started(ClusterLock lock, ProcessDefinition runbook, StartVariables start) {
        String name = Objects.requireNonNullElse(runbook.getName(), runbook.getKey());
        String text = (start.planOnly() ? "Started a plan-only run of '%s'" : "Started '%s'").formatted(name);
        return AuditEvent.of(AuditKind.RUN_STARTED, lock.person(), text)
                .withRun(lock.runId())
                .withRunbook(lock.runbook())
                .withCluster(lock.cluster())
                .withNode(start.nodes().size() == 1 ? start.nodes().get(0) : "")
                .withComment(lock.reason())
                .with("version", runbook.getVersion())
                .with("planOnly", start.planOnly())
                .with("leaveOut", lock.settings().getOrDefault(ClusterLock.LEAVE_OUT, ""));
    }

    private static void setVariables(DelegateExecution execution, StartVariables start) {
        start.settings().forEach((name, value) -> execution.setVariable(name, typed(value)));
        execution.setVariable("planOnly", start.planOnly());
    }

    private void acquireLock(
            ClusterLock lock, ProcessDefinition runbook, Optional<ChildRun> child, Respondent starter) {
        try {
            locker.take(lock, child, starter.groups());
        } catch (RequestRefused refused) {
            throw refused.forStart(runbook.getName(), lock.cluster());
        }
    }

    private static boolean isRoutine(ClusterLock lock, ReadOnlyRun.Kind kind) {
        return kind == ReadOnlyRun.Kind.STATUS || Starter.isAutomatic(lock.person());
    }

    /** Converts "true" and "false" to booleans, which gateway conditions need. */
    static Object typed(String value) {
        return value.equals("true") || value.equals("false") ? Boolean.valueOf(value) : value;
    }

    private String person() {
        Authentication authentication = engine.identity().getCurrentAuthentication();
        return authentication == null || authentication.getUserId() == null ? "" : authentication.getUserId();
    }
}
