package io.quiesce.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The simulated operator, who uses the same routes as the pages. The person approves each plan that can be approved. At
 * any other question, and after a run, the case chooses a move. Without one, the person repairs the faults and follows
 * the product's advice, which must bring the cluster back.
 */
final class Person {

    /** The moves besides the answers of a question. */
    static final String LATER = "later";

    static final String ABORT = "abort";
    /** Retries, or starts the exercise once more, although nothing is repaired. */
    static final String INSIST = "insist";

    /** At a question, moves an only copy to another host. After a run, also puts everything else back. */
    static final String BY_HAND = "by-hand";

    private static final int MAX_STOPS = 50;

    /** A case is stuck when the person has repaired and answered this often, and nothing has changed. */
    private static final int MAX_STOPS_IN_VAIN = 6;

    private static final int MAX_FUTILE_RETRIES = 2;
    private static final int MAX_ADVISED_RUNS = 8;
    private static final Duration HOURS = Duration.ofHours(5);
    private static final Duration RECOVERY = Duration.ofMinutes(1);
    private static final Set<String> DRAINS = Set.of("Task_DecideLongDrain", "Task_DecideBusyMounts");
    private static final Set<String> HARMLESS =
            Set.of("approve", "reject", "retry", "wait", "abandon", "resume", "stop", "put-back");

    /**
     * A point at which the case could have made another move.
     *
     * @param place the question, or the end of a run
     * @param cause what has failed, if anything
     * @param isInChild whether a run asks that a series or a site has started
     */
    record Fork(String place, String cause, boolean isInChild, List<String> before, List<String> offered) {}

    final List<Fork> forks = new ArrayList<>();

    private final Stage stage;
    private final Trial trial;
    private final Desk operator;
    private final List<String> moves = new ArrayList<>();
    private final Set<String> seenTasks = new HashSet<>();
    private final Map<String, Integer> repairedAt = new HashMap<>();
    /** The runs that the person has started, the latest first. */
    private final Deque<String> started = new ArrayDeque<>();

    private final List<String> pressed = new ArrayList<>();

    private final Set<String> approved = new HashSet<>();
    private final Map<List<Object>, Integer> stopsByState = new HashMap<>();

    /** The shutdowns whose plan has left out a node that was off. */
    private final Set<String> halfOff = new HashSet<>();

    private boolean isStuck;
    private volatile boolean hasAborted;

    Person(Stage stage, Trial trial) {
        this.stage = stage;
        this.trial = trial;
        this.operator = new Desk(stage.port, "operator");
    }

    private void begin(Exercise exercise) {
        exercise.arrange().run();
        if (exercise.isOnBattery()) {
            leavePlanWaiting(exercise);
            trial.blackout.strike(Blackout.Kind.LASTS);
        } else if (!start(exercise.runbook(), exercise.values()) && trial.blows() == 0) {
            throw new IllegalStateException("the exercise %s cannot be started".formatted(exercise.name()));
        }
    }

    void work(Exercise exercise) {
        Deque<Exercise> toCome = new ArrayDeque<>(exercise.earlier());
        toCome.add(exercise);
        begin(toCome.remove());
        attend(this::meet, () -> {
            if (toCome.isEmpty()) {
                return goOn(exercise);
            }
            begin(toCome.remove());
            return true;
        });
    }

    /** Takes one turn after the other, and presses no button. */
    void work(Sequence sequence) {
        SequenceJudge judge = new SequenceJudge(trial.world, trial::report);
        for (Sequence.Turn turn : sequence.turns()) {
            if (turn.verb() == Sequence.Verb.OPENSTACK_OWNS) {
                trial.world.model.handToOpenStack(turn.object());
                judge.leaveToOwner(turn.object());
            } else if (turn.verb() != Sequence.Verb.OWNER_STOPS) {
                take(turn, judge);
            } else if (trial.world.model.stopAsOwner(turn.object())) {
                trial.tell("the owner stops " + turn.object());
                judge.leaveToOwner(turn.object());
            }
            if (isStuck) {
                return;
            }
        }
        judge.finished(flaws());
    }

    private void take(Sequence.Turn turn, SequenceJudge judge) {
        judge.begins(turn);
        if (turn.verb() == Sequence.Verb.RESTART_WITHOUT) {
            trial.judge.staysOffAsAsked(turn.object());
        }
        begin(trial.world.model.exerciseFor(turn));
        String run = started.peek();
        if (judge.mayBeRefused()) {
            trial.expectRefusal(run);
        }
        attend(
                task -> {
                    String element = elementOf(task);
                    JsonNode question = read(run, task, element);
                    List<String> choices = choices(question);
                    if (choices.contains("approve") || choices.contains("wait")) {
                        meet(task);
                        return;
                    }
                    judge.halted(turn, element + failure(run, element) + " " + question.findValuesAsText("text"));
                    isStuck = !judge.mayBeRefused();
                    answer(question, element, choices.contains("reject") ? "reject" : "abandon");
                },
                () -> false);
        judge.ended(turn);
        isStuck |= !trial.violations.isEmpty();
    }

    /** @param afterRuns starts the next run, or returns false because nothing is left to do */
    private void attend(Consumer<String> atTask, BooleanSupplier afterRuns) {
        for (int stop = 0; stop < MAX_STOPS && !isStuck; stop++) {
            stage.time.runUntil(() -> {
                trial.blackout.poll();
                return trial.blackout.isUnattended() || !tasks().isEmpty() || runs().isEmpty() || !broken().isEmpty();
            });
            if (trial.blackout.isUnattended()) {
                stayAway();
                continue;
            }
            trial.wire.catchUp();
            trial.judgeLastWords();
            if (!broken().isEmpty()) {
                giveUp("a step is stuck", String.join("; ", broken()));
            } else if (!tasks().isEmpty()) {
                atTask.accept(tasks().get(0));
            } else if (!runs().isEmpty()) {
                repair();
                trial.world.byOthers(trial.world.model::closeWhatHoldsALeave);
            } else if (!afterRuns.getAsBoolean()) {
                return;
            }
        }
        if (!isStuck) {
            stuck("the advice leads in a circle");
        }
    }

    private void leavePlanWaiting(Exercise exercise) {
        String node = trial.world.model.nodes().get(0);
        if (exercise.name().equals(Exercise.BATTERY_WITH_DRAFT)) {
            boolean isSite = trial.played.subject() == Subject.SITE;
            start(
                    exercise.runbook(),
                    Map.of("leaveOut", isSite ? trial.world.clusterOf(node).name() : node));
        } else if (exercise.name().equals(Exercise.BATTERY_WITH_LATE_RUN)) {
            start(
                    exercise.runbook(),
                    Map.of("notBefore", stage.clock.instant().plusSeconds(600).toString()));
            stage.time.runUntil(() -> !tasks().isEmpty());
            tasks().forEach(this::meet);
            trial.world.fault(node, Fault.CLOCK_SKEW);
        }
        stage.time.runUntil(() -> !tasks().isEmpty());
    }

    private void stayAway() {
        trial.blackout.rideOut(() -> hasAborted);
        lookAtPowerFailure();
    }

    /** @param keepsLoad false if the UPS has begun its own shutdown, as with NUT's FSD */
    void comeBackWithThePower(boolean keepsLoad) {
        if (trial.blackout.isOn()) {
            trial.blackout.endNow(keepsLoad);
            lookAtPowerFailure();
        }
    }

    /** The person looks first at the run that the power failure has started. */
    private void lookAtPowerFailure() {
        stage.column("select id from power_failure_run join run on id = root_id order by started_at").stream()
                .reduce((earlier, later) -> later)
                .ifPresent(started::push);
    }

    boolean isAsked() {
        return !tasks().isEmpty();
    }

    private List<String> tasks() {
        return stage.column("select id_ from act_ru_task order by create_time_");
    }

    /** The active runs, a series before its child. */
    private List<String> runs() {
        return stage.column(
                "select id_ from act_hi_procinst where id_ = root_proc_inst_id_ and end_time_ is null order by start_time_");
    }

    private List<String> broken() {
        return stage.column("select step || ': ' || problem from work where problem is not null and state <> 'QUEUED'");
    }

    // Questions

    private void meet(String task) {
        String run = stage.column(
                        "select e.root_proc_inst_id_ from act_ru_task t join act_ru_execution e on e.id_ = t.proc_inst_id_ where t.id_ = ?",
                        task)
                .get(0);
        String element = elementOf(task);
        if (seenTasks.add(task)) {
            int blows = trial.blows();
            trial.questionOpens(run, element);
            if (trial.blows() > blows || trial.blackout.isUnattended() || !tasks().contains(task)) {
                return;
            }
        }
        JsonNode question = read(run, task, element);
        List<String> choices = choices(question);
        boolean isFirstPlan = choices.contains("approve") && started.contains(run) && approved.add(run);
        if (trial.blows() == 0 && choices.contains("wait") && trial.world.model.isInTransition()) {
            answer(question, element, "wait");
            return;
        }
        // a slow service group may outlast the power failure
        if (trial.blows() == 0 && !isFirstPlan && !failure(run, element).endsWith(" step.power-is-back")) {
            giveUp(
                    "an undisturbed run asks " + element,
                    failure(run, element) + " " + question.findValuesAsText("text"));
            return;
        }
        if (failure(run, element).endsWith(" step.cannot-spare")) {
            trial.requireNotDrainedForNothing(run);
        }
        if (choices.contains("approve") || choices.contains("confirm")) {
            answer(question, element, choices.get(0));
            return;
        }
        List<String> offered = new ArrayList<>(choices);
        offered.addAll(List.of(LATER, ABORT, INSIST));
        trial.world.model.moveByHand().ifPresent(any -> offered.add(BY_HAND));
        Optional<String> move = move(element, cause(run, element), !started.contains(run), offered);
        trial.tell("asked %s%s %s".formatted(element, failure(run, element), choices));

        if (move.isEmpty()) {
            if (DRAINS.contains(element)
                    || failure(run, element).endsWith(" Task_WaitUntilNodeMayLeave vxvm.leave-blocked")) {
                trial.world.stopWhatWasStartedAgain(run);
            } else if (element.equals("Task_DecideLongVmDrain")) {
                trial.world.stopDeafGuests(run);
            } else if (question.toString().contains("If it belongs here too, start it by hand")) {
                trial.world.startReplicas(trial.nodesOfCluster(run));
            }
            repair();
            if (stopsByState.merge(List.of(run, trial.world.allChanges()), 1, Integer::sum) > MAX_STOPS_IN_VAIN) {
                stuck("no answer helps at " + element + failure(run, element));
                return;
            }
            int times = repairedAt.merge(run + element, 1, Integer::sum);
            if (times > 1) {
                // whoever is asked again gives the cluster time to recover
                stage.time.pass(RECOVERY.multipliedBy((times - 1L) * (times - 1L)));
            }
            if (tasks().contains(task)) {
                question = read(run, task, element);
                // the last question of a restart has no abandon
                String wayOut = element.equals("Task_ReviewDifferences") ? "accept" : "abandon";
                boolean givesUp = times > (wayOut.equals("accept") ? 1 : MAX_FUTILE_RETRIES)
                        && needsNewRun(run, element)
                        && choices(question).contains(wayOut);
                // nobody presses a power button here, but the BMC works again
                String advised = element.equals("Task_SwitchOnByHand")
                        ? "retry"
                        : choices(question).get(0);
                answer(question, element, givesUp ? wayOut : advised);
            }
        } else if (move.get().equals(LATER)) {
            stage.time.pass(HOURS);
        } else if (move.get().equals(BY_HAND)) {
            trial.tell("the person starts the application on another host");
            trial.world.moveByHand();
        } else if (move.get().equals(ABORT)) {
            abort(run);
        } else {
            answer(question, element, move.get().equals(INSIST) ? choices.get(0) : move.get());
        }
    }

    /**
     * A run does not go back to what the person has skipped. Nor does a Veritas run repeat a phase that a failover or a
     * reboot by others has undone. Nor does a shutdown switch a node on that an earlier one has left off, or stop a client
     * that it had left out.
     */
    private boolean needsNewRun(String run, String element) {
        return trial.judge.isLeftOut(run)
                || failure(run, element).matches(".* vxvm\\.(no-successor|gab-ports-open|still-member)")
                || (trial.played.subject() == Subject.SITE
                        && failure(run, element).endsWith(" series.child-not-done")
                        && trial.world.model.nodes().stream().anyMatch(trial.world::isOff))
                || (failure(run, element).endsWith(" vxvm.leave-blocked")
                        && (trial.judge.services.hasLostMovedGroup(run)
                                || trial.nodesOfCluster(run).stream().anyMatch(trial.world::wasSwitchedOnByOthers)))
                || halfOff.contains(run)
                || (failure(run, element).startsWith(" about Task_BeginFlush")
                        && trial.world.model.nodes().stream().anyMatch(trial.world::isOff))
                || (element.equals("Task_DecideLongWait") && trial.blackout.mayLeaveOut(CephState.CLIENT))
                || (DRAINS.contains(element)
                        && (trial.played.subject() == Subject.VCS
                                || trial.nodesOfCluster(run).stream().anyMatch(trial.world::wasSwitchedOnByOthers)));
    }

    /** It matters to the rest of a series whether a node stays out of its load balancer, or only its application is down. */
    private String cause(String run, String element) {
        boolean isOnlyDepooled =
                trial.world.ours().keySet().stream().map(Outage::name).toList().equals(List.of(Outage.DEPOOLED));
        return failure(run, element) + (isOnlyDepooled ? " depooled" : "");
    }

    private Optional<String> move(String place, String cause, boolean isInChild, List<String> offered) {
        forks.add(new Fork(place, cause, isInChild, List.copyOf(moves), offered));
        Optional<String> move = trial.played.move(moves.size(), offered);
        moves.add(move.orElse("repair"));
        return move;
    }

    private String failure(String run, String element) {
        List<String> failed = stage.column(
                "select step || ' ' || coalesce(regexp_substr(outcome, '\"(reason|code)\":\"([^\"]+)', 1, 1, '', 2), '') from work where root_id = ? and outcome like '%\"failure\":{%' order by ended_at desc",
                run);
        return failed.isEmpty() || !element.contains("Resolve") ? "" : " about " + failed.get(0);
    }

    private String elementOf(String task) {
        return stage.column("select task_def_key_ from act_ru_task where id_ = ?", task)
                .get(0);
    }

    private Desk deskFor(String element) {
        return element.contains("Confirm") ? new Desk(stage.port, "approver") : operator;
    }

    private JsonNode read(String run, String task, String element) {
        Desk.Answer questions = deskFor(element).get("/runs/%s/questions".formatted(run));
        return items(questions.body())
                .filter(question -> question.path("task").asText().equals(task))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no page shows %s: %s".formatted(element, questions)));
    }

    /** The first one is highlighted. */
    private static List<String> choices(JsonNode question) {
        return items(question.path("choices"))
                .filter(choice -> choice.path("whyNot").asText().isEmpty())
                .map(choice -> choice.path("value").asText())
                .toList();
    }

    private void answer(JsonNode question, String element, String choice) {
        String run = question.path("run").asText();
        List<JsonNode> findings = items(question.at("/plan/view/findings")).toList();
        List<JsonNode> toAccept = findings.stream()
                .filter(finding -> !finding.path("severity").asText().equals("informs"))
                .toList();
        List<String> warnings = texts(toAccept.stream());
        trial.tell(
                "the person answers '%s' at %s%s".formatted(choice, element, warnings.isEmpty() ? "" : " " + warnings));
        if (choice.equals("approve")) {
            trial.judge.approved(run, warnings);
            toAccept.forEach(finding -> trial.judge.services.approvedWarning(
                    run, finding.path("code").asText(), finding.path("subject").asText()));
            if (warnings.stream()
                    .anyMatch(
                            warning -> warning.matches(".* node is (already powered off|left out, and it is off).*"))) {
                halfOff.add(run);
            }
            trial.judge.requireNamed(
                    trial.judge.pendingRequests(trial.nodesOfCluster(run), any -> true),
                    String.join(" ", warnings),
                    "a warning of the next plan");
            trial.judge.requireNamed(
                    trial.leftBefore(run), String.join(" ", texts(findings.stream())), "the next plan");
        } else if (choice.equals("confirm")) {
            trial.judge.forced(run);
            trial.judge.shown(run, question.toString());
        } else if (choice.equals("proceed")) {
            trial.judge.proceeded(run);
        } else if (!HARMLESS.contains(choice) && !choice.equals("power-on")) {
            trial.judge.leftOut(run);
            trial.judge.skipped(run, question.toString());
        }
        if (!HARMLESS.contains(choice)) {
            trial.judge.services.waived(run, question.toString());
        }
        if (!HARMLESS.contains(choice) || choice.equals("stop")) {
            trial.judge.plans.decided(run);
        } else if (choice.equals("abandon")) {
            trial.abandoned.add(run);
        }
        trial.terms.answered(run, choice, failure(run, element));
        trial.judge.answered(run, question.toString());
        trial.judge.retried(run);
        Map<String, Object> values = new HashMap<>(Map.of("decision", choice, "comment", "simulated"));
        items(question.path("fields"))
                .filter(field -> field.hasNonNull("initial"))
                .forEach(field -> values.put(field.path("key").asText(), field.get("initial")));
        Desk.Answer answer = deskFor(element)
                .post(
                        "/runs/%s/questions/%s"
                                .formatted(run, question.path("task").asText()),
                        values);
        if (!answer.ok()) {
            giveUp("an offered answer was refused: %s at %s".formatted(choice, element), answer.message());
        }
    }

    private static List<String> texts(Stream<JsonNode> findings) {
        return findings.map(finding -> finding.path("subject").asText() + ": "
                        + finding.path("text").asText())
                .toList();
    }

    private static Stream<JsonNode> items(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    /** @param innermost whether to abort the run for the current node or cluster, rather than its series */
    void abort(boolean innermost) {
        List<String> runs = runs();
        if (!runs.isEmpty()) {
            // an abort interrupts the thread of the step that calls this
            CompletableFuture.runAsync(() -> abort(runs.get(innermost ? runs.size() - 1 : 0)))
                    .join();
        }
    }

    private void abort(String run) {
        Desk.Answer answer = operator.post("/runs/%s/abort".formatted(run), Map.of("reason", "called off"));
        hasAborted |= answer.ok();
        trial.tell(answer.ok() ? "the person aborts" : "the abort is refused: " + answer.message());
    }

    // Between runs

    private void repair() {
        trial.wire.finishJobs();
        if (!trial.world.model.nodes().stream().allMatch(trial.world::isUp)) {
            // a node that reboots is back by then
            stage.clock.putForward(Duration.ofMinutes(1));
            trial.wire.catchUp();
        }
        while (trial.world.model.isInTransition()) {
            stage.clock.putForward(RECOVERY);
        }
        trial.world.repair();
        trial.tell("the faults are repaired");
        stage.time.runWhatIsDue();
    }

    /** Starts the next run, or returns false because nothing is left to do. */
    private boolean goOn(Exercise exercise) {
        String end = String.join(
                "",
                stage.column(
                        "select text_ from act_hi_varinst where proc_inst_id_ = ? and name_ = 'outcome'",
                        started.peek()));
        String move = trial.blows() == 0
                ? ""
                : move(end, "", false, List.of(INSIST, BY_HAND)).orElse("");
        if (move.equals(INSIST) && start(exercise.runbook(), exercise.values())) {
            return true;
        }
        repair();
        if (move.equals(BY_HAND)) {
            trial.tell("the person puts everything back by hand");
            trial.world.putBackByHand();
        }
        stage.column("select distinct root_id from lease").forEach(run -> {
            trial.tell("an administrator releases the lock");
            new Desk(stage.port, "admin").post("/runs/%s/give-back".formatted(run), Map.of("reason", "checked"));
        });
        if (flaws().isEmpty()) {
            return false;
        }
        checkClusters();
        if (!flaws().isEmpty() && flaws().stream().allMatch(flaw -> flaw.matches(".*(shutdown|reboot) was sent.*"))) {
            // the warning advises to wait
            stage.time.pass(Duration.ofMinutes(31));
            checkClusters();
        }
        return !flaws().isEmpty() && pressButton();
    }

    private void checkClusters() {
        trial.world.model.clusters().stream().map(ScriptedCluster::name).forEach(stage::check);
    }

    private List<String> flaws() {
        return Stream.concat(
                        trial.world.flaws().stream(),
                        stage.openChanges().stream().map(change -> "listed: " + change))
                .toList();
    }

    /** Presses the button of the latest run. If that was tried already, the page of an earlier run may offer another. */
    private boolean pressButton() {
        List<JsonNode> offered = buttonsOf(started.stream());
        if (offered.isEmpty() && trial.played.subject() == Subject.SITE) {
            // the page of a site links to the runs of its clusters
            offered =
                    buttonsOf(stage
                            .column(
                                    "select id from run where parent_id = ? order by cluster, started_at",
                                    started.peek())
                            .stream());
        }

        if (offered.isEmpty() || pressed.size() == MAX_ADVISED_RUNS) {
            return stuck(offered.isEmpty() ? "no button is offered" : "the advice leads in a circle");
        }
        JsonNode button = Collections.min(
                offered,
                Comparator.comparing(
                        one -> Collections.frequency(pressed, one.path("label").asText())));
        pressed.add(button.path("label").asText());
        trial.tell("the person presses '%s'".formatted(button.path("label").asText()));
        Desk.Answer answer = operator.post(button.path("action").asText(), null);
        if (!runs().isEmpty()) {
            started.push(runs().get(0));
            return true;
        }
        // The button leads to a start form. That of an earlier run only opens for GET, which a click sends.
        boolean hasForm = answer.status() == 302
                || operator.get(button.path("action").asText()).status() == 302;
        Map<String, Object> values = new HashMap<>();
        if (!button.path("node").asText().isEmpty()) {
            values.put("node", button.path("node").asText());
        }
        if (button.path("label").asText().startsWith("Patch ")) {
            values.put("patch", true);
        }
        return (hasForm && start(button.path("runbook").asText(), values))
                || stuck("the offered button starts nothing");
    }

    private List<JsonNode> buttonsOf(Stream<String> runs) {
        return runs.map(run ->
                        operator.get("/runs/%s/live".formatted(run)).body().at("/cluster/button"))
                .filter(JsonNode::isObject)
                .toList();
    }

    private boolean start(String runbook, Map<String, Object> values) {
        Map<String, Object> all = new HashMap<>(values);
        all.putAll(Map.of("cluster", trial.world.model.hosts().name(), "reason", "simulated"));
        // told first, because a step may begin before the answer is here
        trial.tell("the person starts %s %s".formatted(runbook, new TreeMap<>(values)));
        Desk.Answer answer = operator.start(runbook, all);
        if (answer.ok()) {
            started.push(answer.body().path("id").asText());
        } else {
            trial.tell("the start is refused: " + answer.message());
        }
        return answer.ok();
    }

    private boolean stuck(String why) {
        giveUp("the cluster does not come back: " + why, flaws().toString());
        return false;
    }

    private void giveUp(String kind, String detail) {
        trial.report(new Violation(kind, detail));
        isStuck = true;
    }
}
