package io.quiesce.runbooks;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Question;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.execution.StepBehavior;
import io.quiesce.run.execution.Work;
import io.quiesce.run.finalcheck.FinalChecks;
import io.quiesce.run.plan.PlanCompletion;
import io.quiesce.run.step.Step;
import io.quiesce.runbooks.questions.AskedQuestion;
import io.quiesce.runbooks.questions.Choices;
import io.quiesce.runbooks.questions.DecisionCheck;
import io.quiesce.runbooks.questions.StandingApprovals;
import io.quiesce.runbooks.rules.model.DrawnQuestion;
import io.quiesce.runbooks.rules.model.StepReference;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.ExecutionListener;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.camunda.bpm.engine.delegate.TaskListener;
import org.camunda.bpm.engine.impl.bpmn.behavior.EventBasedGatewayActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.behavior.FlowNodeActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.behavior.ServiceTaskDelegateExpressionActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.behavior.UserTaskActivityBehavior;
import org.camunda.bpm.engine.impl.bpmn.parser.AbstractBpmnParseListener;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParse;
import org.camunda.bpm.engine.impl.el.FixedValue;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.impl.pvm.delegate.ActivityBehavior;
import org.camunda.bpm.engine.impl.pvm.delegate.ActivityExecution;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.impl.pvm.process.ScopeImpl;
import org.camunda.bpm.engine.impl.pvm.process.TransitionImpl;
import org.camunda.bpm.engine.impl.task.TaskDefinition;
import org.camunda.bpm.engine.impl.util.xml.Element;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.stereotype.Component;

/**
 * Adds behaviour to every diagram that the engine parses. All listeners are built-in ones: deleting an instance in
 * Cockpit skips custom listeners.
 *
 * <ul>
 *   <li>A service task whose delegate is a {@link Step} becomes a wait state.
 *   <li>A user task with the property {@code choices} gets its answer checked and kept.
 *   <li>A read-only run stops at any user task, which is never created.
 *   <li>A standing approval that covers a plan takes the place of its task.
 *   <li>The results of checks join the plan when a run reaches its approval.
 *   <li>An end with the property {@code sets} sets that variable; an end of a run sets {@code outcome} to its own id.
 *   <li>A token that has no arrow to follow fails its run.
 *   <li>An end that counts as done waits for the final check of its run.
 *   <li>A process that is not for Tasklist is a phase: it can be called, but not started by itself.
 *   <li>Each sequence flow taken is written to the transcript.
 *   <li>The end of a run, however it comes, is passed to {@link RunEnd}, which releases the cluster lock.
 * </ul>
 */
@Component
final class RunbookParseListener extends AbstractBpmnParseListener {

    private final BeanFactory beans;
    private final ObjectProvider<Work> work;
    private final ObjectProvider<Transcript> transcript;
    private final ObjectProvider<DecisionCheck> decisions;
    private final ObjectProvider<RunEnd> runEnd;
    private final ObjectProvider<ReadOnlyEnds> readOnly;
    private final Inventory inventory;

    RunbookParseListener(
            BeanFactory beans,
            ObjectProvider<Work> work,
            ObjectProvider<Transcript> transcript,
            ObjectProvider<DecisionCheck> decisions,
            ObjectProvider<RunEnd> runEnd,
            ObjectProvider<ReadOnlyEnds> readOnly,
            Inventory inventory) {
        this.beans = beans;
        this.work = work;
        this.transcript = transcript;
        this.decisions = decisions;
        this.runEnd = runEnd;
        this.readOnly = readOnly;
        this.inventory = inventory;
    }

    /** Returns a listener for diagrams that are only parsed, and never run. */
    static RunbookParseListener withoutBeans(Inventory inventory) {
        BeanFactory none = new StaticListableBeanFactory();
        return new RunbookParseListener(
                none,
                none.getBeanProvider(Work.class),
                none.getBeanProvider(Transcript.class),
                none.getBeanProvider(DecisionCheck.class),
                none.getBeanProvider(RunEnd.class),
                none.getBeanProvider(ReadOnlyEnds.class),
                inventory);
    }

    @Override
    public void parseProcess(Element element, ProcessDefinitionEntity process) {
        process.addBuiltInListener(ExecutionListener.EVENTNAME_END, (ExecutionListener)
                execution -> runEnd.getObject().ended((ExecutionEntity) execution));
        listenBehindGatewaysOfEvents(element, process);
        ReachedEnd.catchDeadEnds(
                element, process, (token, at) -> runEnd.getObject().stoppedShort(token, at));
        if (!process.isStartableInTasklist()) {
            process.addBuiltInListener(
                    ExecutionListener.EVENTNAME_START, (ExecutionListener) RunbookParseListener::refuseUnlessCalled);
        } else if (inventory.clusters().stream()
                .anyMatch(cluster -> cluster.stack().isStatusRunbook(process.getKey())
                        || cluster.stack().isCheckRunbook(process.getKey()))) {
            // these have no start form: people start them from a cluster's page
            process.setStartableInTasklist(false);
        }
    }

    private static void refuseUnlessCalled(DelegateExecution execution) {
        if (execution.getSuperExecution() == null) {
            String phase = ((ExecutionEntity) execution).getProcessDefinition().getKey();
            throw RequestRefused.wrong(
                    "%s is a phase of a runbook and does not lock a cluster, so it cannot be started by itself. Start the runbook."
                            .formatted(phase));
        }
    }

    @Override
    public void parseServiceTask(Element element, ScopeImpl scope, ActivityImpl activity) {
        StepReference.bean(element.attributeNS(BpmnParse.CAMUNDA_BPMN_EXTENSIONS_NS, "delegateExpression"))
                // an old deployment that names a removed step must still parse; its run stops at that step
                .filter(beans::containsBean)
                .ifPresent(bean -> bindStep(activity, bean));
    }

    /** Expressions cannot resolve beans, so this is the only way from a diagram to a step. */
    private void bindStep(ActivityImpl activity, String bean) {
        if (beans.isTypeMatch(bean, Step.class)) {
            activity.setActivityBehavior(work.getObject().behavior(bean));
            cancelWorkOnLeaving(activity);
        } else if (beans.isTypeMatch(bean, JavaDelegate.class)) {
            JavaDelegate step =
                    execution -> beans.getBean(bean, JavaDelegate.class).execute(execution);
            activity.setActivityBehavior(
                    new ServiceTaskDelegateExpressionActivityBehavior(new FixedValue(step), List.of()));
        }
    }

    @Override
    public void parseUserTask(Element element, ScopeImpl scope, ActivityImpl activity) {
        UserTaskActivityBehavior asking = (UserTaskActivityBehavior) activity.getActivityBehavior();
        activity.setActivityBehavior(new AskIfNeeded(asking, activity));
        Map<String, String> properties = ElementProperties.read(element);
        if (properties.containsKey("choices")) {
            Choices choices = Choices.of(activity.getId(), properties);
            AskedQuestion.keep(activity, element.attributeNS(BpmnParse.CAMUNDA_BPMN_EXTENSIONS_NS, "formRef"), choices);
            if (choices.allowed().contains(DrawnQuestion.APPROVE)) {
                activity.addBuiltInListener(
                        ExecutionListener.EVENTNAME_START, new CompletePlan(() -> beans.getBean(PlanCompletion.class)));
            }
            TaskDefinition definition = asking.getTaskDefinition();
            definition.addBuiltInTaskListener(
                    TaskListener.EVENTNAME_CREATE, task -> decisions.getObject().opened((TaskEntity) task));
            definition.addBuiltInTaskListener(
                    TaskListener.EVENTNAME_COMPLETE,
                    task -> decisions.getObject().answered((TaskEntity) task, choices));
            definition.addBuiltInTaskListener(
                    TaskListener.EVENTNAME_DELETE, task -> decisions.getObject().withdrawn((TaskEntity) task));
        }
    }

    /**
     * Creates the user task only if a person must answer. A read-only run waits here without a task until it is ended.
     * A run whose plan is covered by a standing approval continues at once.
     */
    private final class AskIfNeeded extends UserTaskActivityBehavior {

        private final ActivityImpl activity;

        AskIfNeeded(UserTaskActivityBehavior asking, ActivityImpl activity) {
            super(asking.getTaskDecorator());
            this.activity = activity;
        }

        @Override
        public void performExecution(ActivityExecution execution) throws Exception {
            String runId = ((ExecutionEntity) execution).getRootProcessInstanceId();
            Question question = AskedQuestion.identify(activity).orElse(Question.CUSTOM);
            if (readOnly.getObject().stopsAt(runId, execution, question)) {
                return;
            }
            if (question == Question.APPROVE_PLAN
                    && execution.hasVariable("planHash")
                    && beans.getBean(StandingApprovals.class).approve(runId, execution)) {
                leave(execution);
            } else {
                super.performExecution(execution);
            }
        }
    }

    @Override
    public void parseEndEvent(Element element, ScopeImpl scope, ActivityImpl end) {
        Map<String, String> properties = ElementProperties.read(element);
        boolean endsAsDone = scope instanceof ProcessDefinitionEntity
                && !properties.containsKey("sets")
                && Set.of("good", "remarks").contains(String.valueOf(properties.get("result")));
        if (endsAsDone) {
            end.setActivityBehavior(new EndAfterFinalCheck(end.getActivityBehavior()));
            cancelWorkOnLeaving(end);
        } else {
            ReachedEnd.addListener(element, scope, end);
        }
    }

    private void cancelWorkOnLeaving(ActivityImpl activity) {
        activity.addBuiltInListener(ExecutionListener.EVENTNAME_END, (ExecutionListener)
                execution -> work.getObject().cancelAt(execution.getActivityInstanceId()));
    }

    /** The token waits in the end event while the final check runs. Only then does the run have its outcome. */
    private final class EndAfterFinalCheck extends FlowNodeActivityBehavior {

        private final ActivityBehavior drawn;

        EndAfterFinalCheck(ActivityBehavior drawn) {
            this.drawn = drawn;
        }

        @Override
        public void execute(ActivityExecution execution) throws Exception {
            // a called process has no lock under its own id, so it never gets a final check
            if (beans.getBean(FinalChecks.class).isDue(execution.getProcessInstanceId())) {
                work.getObject().behavior(FinalChecks.STEP).execute(execution);
            } else {
                end(execution);
            }
        }

        @Override
        public void signal(ActivityExecution execution, String signalName, @Nullable Object signalData)
                throws Exception {
            if (!StepBehavior.isOutcome(signalData)) {
                throw new IllegalStateException("the final check cannot be signalled from outside");
            }
            end(execution);
        }

        private void end(ActivityExecution execution) throws Exception {
            execution.setVariable("outcome", execution.getCurrentActivityId());
            drawn.execute(execution);
        }
    }

    @Override
    public void parseSequenceFlow(Element element, ScopeImpl scope, TransitionImpl transition) {
        transition.addBuiltInListener(ExecutionListener.EVENTNAME_TAKE, flowRecorder(transition.getId()));
    }

    /** Records the flows out of event-based gateways. The engine skips them and resumes directly at the event. */
    private void listenBehindGatewaysOfEvents(Element scope, ProcessDefinitionEntity process) {
        for (Element flow : scope.elements("sequenceFlow")) {
            ActivityImpl source = process.findActivity(flow.attribute("sourceRef"));
            ActivityImpl event = process.findActivity(flow.attribute("targetRef"));
            if (source != null
                    && event != null
                    && source.getActivityBehavior() instanceof EventBasedGatewayActivityBehavior) {
                event.addBuiltInListener(ExecutionListener.EVENTNAME_START, flowRecorder(flow.attribute("id")));
            }
        }
        scope.elements().forEach(inner -> listenBehindGatewaysOfEvents(inner, process));
    }

    private ExecutionListener flowRecorder(String flow) {
        return execution -> {
            ExecutionEntity entity = (ExecutionEntity) execution;
            String runId = entity.getRootProcessInstanceId();
            String process = entity.getProcessDefinition().getKey();
            transcript.getObject().recordFlow(runId, entity.getProcessInstanceId(), process, flow);
        };
    }
}
