package io.quiesce.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.run.step.Run;
import io.quiesce.scenario.Desk;
import io.quiesce.story.scripted.ScriptedCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One case as it is played, and afterwards its result. The test's thread and the one step at work take turns in it. */
final class Trial {

    /** A seed that has struck this often lets the cluster recover. */
    private static final int MAX_BLOWS = 4;

    final Case played;
    final World world;
    final Judge judge;
    final Wire wire;
    final Person person;
    final Blackout blackout;
    final TermJudge terms;
    final List<Violation> violations = new CopyOnWriteArrayList<>();
    final List<Moment> moments = new ArrayList<>();

    /** The names of the disturbances so far. */
    final List<String> struck = new CopyOnWriteArrayList<>();

    /** For each disturbance, the kinds of hazard that it caused. */
    final List<Set<String>> caused = new ArrayList<>();

    /** The node that the inventory calls otherwise. No scripted host answers to that name. */
    volatile String renamed = "";

    /** The runs in which the person has abandoned a phase. They may still end as done, but not green. */
    final Set<String> abandoned = new HashSet<>();

    private final Stage stage;
    private final Instant begun;
    private final List<String> story = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> visits = new HashMap<>();
    private final Map<String, String> visitOfWork = new HashMap<>();
    private final Set<String> polled = new HashSet<>();
    /** The runs that have begun and are no plan-only or status runs, each with its node or batch. */
    private final Map<String, List<String>> active = new LinkedHashMap<>();

    private final Map<String, List<String>> toBeNamed = new LinkedHashMap<>();
    private final Map<String, List<String>> toBeSummarised = new HashMap<>();
    private final Map<String, List<Outage>> losses = new HashMap<>();
    private final Map<String, String> approvedPlans = new HashMap<>();
    private final Map<String, List<PlannedChange>> unmade = new HashMap<>();
    private final Map<String, List<String>> stayingOn = new HashMap<>();
    private final Set<String> undisturbed = new HashSet<>();
    private final Set<String> toBeRefused = new HashSet<>();
    private final List<BooleanSupplier> pending = new ArrayList<>();
    private StepRound step = StepRound.NONE;
    private Runnable delayed = () -> {};
    private int blows;

    Trial(Stage stage, Case played) {
        this.stage = stage;
        this.played = played;
        this.begun = stage.clock.instant();
        this.world = new World(played.shape().newModel(stage.clock));
        this.blackout = new Blackout(stage, this);
        this.terms = new TermJudge(stage, this);
        this.judge = new Judge(world, blackout, this::seriesOf, this::report);
        this.wire = new Wire(
                world, judge, stage.clock, this::tell, this::changed, command -> terms.launches(step, command));
        this.person = new Person(stage, this);
    }

    void play() {
        Exercise exercise = played.exercise(world.model).in(played.shape());
        stage.saveInventory(world.model, played.shape(), "");

        tell("the cluster is " + played.shape());
        world.model.describe().forEach(this::tell);
        try {
            if (played instanceof Sequence sequence) {
                person.work(sequence);
            } else {
                person.work(exercise);
            }
        } catch (RuntimeException | AssertionError e) {
            List<StackTraceElement> ours = Stream.of(e.getStackTrace())
                    .filter(frame -> frame.getClassName().startsWith("io.quiesce"))
                    .limit(3)
                    .toList();
            report(new Violation("the simulation broke", e + " at " + ours));
        }
    }

    Moment lastMoment() {
        return moments.get(moments.size() - 1);
    }

    int blows() {
        return blows;
    }

    // Moments

    void stepBegins(Run context) {
        stage.clock.tick();
        wire.catchUp();
        String run = context.id();
        if (!run.equals(step.run())) {
            judgeEnds();
        }
        boolean isReal = active.containsKey(run) || isReal(run);
        List<String> batch = isReal ? active.computeIfAbsent(run, this::batchOf) : List.of();
        String identity = context.step() + new TreeMap<>(context.inputs());
        String purpose = context.step() + context.inputs().getOrDefault("command", "");
        step = new StepRound(run, batch, context.step(), identity);
        if (isReal && !visitOfWork.containsKey(context.workId())) {
            visitOfWork.put(context.workId(), visit(context.step()));
            reach(visitOfWork.get(context.workId()), purpose, run, false);
        } else if (isReal && context.round() > 0 && polled.add(context.workId())) {
            reach(visitOfWork.get(context.workId()) + "-waits", purpose, run, true);
        }
        blackout.stepBegins();
        active.keySet().forEach(this::readPlan);
        judge.begins(step);
    }

    /** Shows the judge a plan that has been approved, whether by a person, a series or an approval in advance. */
    private void readPlan(String run) {
        String approved = " from plan where root_id = ? and approved_at is not null";
        for (String hash : stage.column("select hash" + approved, run)) {
            if (!hash.equals(approvedPlans.put(run, hash))) {
                String body = stage.column("select body" + approved, run).get(0);
                judge.plans.approved(
                        run, Json.readTree("a plan", body).path("view"), Exercise.startsSeries(runbookOf(run)));
            }
        }
    }

    private String runbookOf(String run) {
        return stage.column("select proc_def_key_ from act_hi_procinst where id_ = ?", run)
                .get(0);
    }

    void questionOpens(String run, String task) {
        reach(visit(task), task, run, true);
    }

    private String visit(String element) {
        return element + "-" + visits.merge(element, 1, Integer::sum);
    }

    private void reach(String moment, String purpose, String run, boolean isWait) {
        List<String> batch = active.computeIfAbsent(run, this::batchOf);
        String node = batch.isEmpty() ? "" : batch.get(0);
        moments.add(new Moment(moment, purpose, run, node, isWait, world.model.allOutages()));
        String workedOn = node.isEmpty() ? world.model.nodes().get(0) : node;
        lastMoment().isOnBattery = blackout.isOn();
        blackout.atMoment();
        delayed.run();
        delayed = () -> {};
        pending.removeIf(BooleanSupplier::getAsBoolean);
        for (Case.Blow blow : played.before(moment, workedOn, world.model)) {
            if (blow.disturbance().aim() == Disturbance.Aim.LIFE) {
                tell("LIFE before %s: %s".formatted(moment, blow.disturbance().name()));
                blow.disturbance().action().accept(this, blow.node());
            } else if (blows++ < MAX_BLOWS) {
                tell("DISTURBANCE before %s: %s (%s)"
                        .formatted(moment, blow.disturbance().name(), blow.node()));
                struck.add(blow.disturbance().name());
                List<Hazard> before = world.hazards(batch);
                stage.clock.tick();
                blow.disturbance().action().accept(this, blow.node());
                stage.clock.tick();
                wire.catchUp();
                caused.add(world.hazards(batch).stream()
                        .filter(hazard -> !before.contains(hazard))
                        .map(Hazard::kind)
                        .collect(Collectors.toSet()));
            }
        }
    }

    private void changed(String node, String change) {
        tell("%s: %s (%s)".formatted(node, change, step.step()));
        lastMoment().changed(node, change);
        blackout.changed(node, change);
        if (played.shape().has(Shape.Trait.HOOKS)
                && change.matches("(patch|reboot) .*")
                && !world.clusterOf(node).depooled().contains(node)
                && !judge.isLeftOut(step.run())) {
            report(new Violation("a node was disrupted before its hook", change));
        }
        if (!stage.column("select root_id from waiting_run where root_id = ?", step.run())
                .isEmpty()) {
            report(new Violation("a change before the checks at the run's time", change));
        }
    }

    private boolean isReal(String run) {
        return stage.column("select root_id from read_only_run where root_id = ?", run)
                        .isEmpty()
                && !stage.column("select id_ from act_ru_execution where id_ = ?", run)
                        .isEmpty();
    }

    private String businessKey(String run) {
        return stage.column("select coalesce(business_key_, '') from act_hi_procinst where id_ = ?", run)
                .get(0);
    }

    private List<String> batchOf(String run) {
        return Stream.of(businessKey(run).split("/|, ?")).skip(1).toList();
    }

    String seriesOf(String run) {
        return stage.column("select parent_id from child_run where child_id = ?", run).stream()
                .findFirst()
                .orElse(run);
    }

    // Ends

    /** The cluster cannot spare the node of this run, so it need not end green. */
    void expectRefusal(String run) {
        toBeRefused.add(run);
    }

    void judgeEnds() {
        List<String> running = stage.column("select id_ from act_ru_execution where id_ = root_proc_inst_id_");
        for (String run : List.copyOf(active.keySet())) {
            if (!running.contains(run)) {
                List<String> batch = active.remove(run);
                String end = String.join(
                        "",
                        stage.column(
                                "select text_ from act_hi_varinst where proc_inst_id_ = ? and name_ = 'outcome'", run));
                tell("the run %sends at %s"
                        .formatted(batch.isEmpty() ? "" : "for " + String.join(", ", batch) + " ", end));
                List<String> nodes = batch.isEmpty() ? nodesOf(run, end) : batch;
                Judge.Ending ending = new Judge.Ending(run, end, nodes, wire.busyFor(run));
                readPlan(run);
                toBeNamed.put(run, judge.ended(ending));
                unmade.put(run, judge.plans.ended(run));
                // the runs of a site's clusters name their own nodes
                stayingOn.put(run, Exercise.startsSeries(runbookOf(run)) ? List.of() : judge.stayingOn(ending));
                losses.put(run, judge.services.ended(ending));
                // a power failure rejects the plan that it finds waiting
                boolean isPreempted = played.exercise(world.model).isOnBattery() && end.equals("End_PlanWasRejected");
                if (blows == 0 && !isPreempted && !toBeRefused.contains(run) && !judge.mayLeaveOff(ending)) {
                    undisturbed.add(run);
                }
                toBeSummarised.put(run, judge.seenDown(ending));
            }
        }
    }

    private List<String> nodesOf(String run, String end) {
        return end.equals("End_NodesAreRebooted")
                ? stage.column("select child_id from child_run where parent_id = ?", run).stream()
                        .flatMap(child -> batchOf(child).stream())
                        .toList()
                : nodesOfCluster(run);
    }

    /** The nodes of the run's cluster, which for a site are those of all its clusters. */
    List<String> nodesOfCluster(String run) {
        String cluster = businessKey(run).split("/")[0];
        return world.model.nodes().stream()
                .filter(node -> cluster.equals(world.model.hosts().name())
                        || cluster.equals(world.clusterOf(node).name()))
                .toList();
    }

    /** Call it when no step is at work, because a run writes its last note after its end. */
    void judgeLastWords() {
        judgeEnds();
        toBeNamed.forEach((run, words) -> judge.requireNamed(
                words,
                String.join(
                        " ",
                        stage.column("select text from note where root_id = ? and text like 'Still in effect%'", run)),
                "the end of a run"));
        toBeNamed.keySet().forEach(this::judgeLeftovers);
        toBeNamed.keySet().forEach(this::judgeStatus);
        toBeNamed.keySet().forEach(this::judgeResult);
        toBeNamed.clear();
    }

    /** A result must come from the hosts, and not from the end at which the run has arrived. */
    private void judgeResult(String run) {
        List<PlannedChange> changes = unmade.remove(run);
        List<String> nodes = stayingOn.remove(run);
        if (changes.isEmpty() && nodes.isEmpty()) {
            return;
        }
        JsonNode page = new Desk(stage.port, "operator")
                .get("/runs/%s/live".formatted(run))
                .body();
        if (!page.at("/answer/word").asText().startsWith("Done")) {
            return;
        }
        boolean isGreen = page.at("/answer/tone").asText().equals("good");
        if (!changes.isEmpty() && (isGreen || !abandoned.contains(run))) {
            report(new Violation("a run is done without a change of its plan", changes.toString()));
        }
        String shown = page.at("/answer/headline").asText()
                + stage.column(
                        "select text from note where root_id = ? and text like 'Not powered off, because%'", run);
        nodes.stream()
                .filter(node -> !shown.contains(node))
                .forEach(node -> report(new Violation("off without naming a node that stays on", node + ": " + shown)));
    }

    private void judgeStatus(String run) {
        List<Outage> lost = losses.remove(run);
        if (lost.isEmpty() && !undisturbed.contains(run)) {
            return;
        }
        JsonNode summary = new Desk(stage.port, "operator")
                .get("/runs/%s/live".formatted(run))
                .body()
                .path("answer");
        String shown = "'%s': %s"
                .formatted(
                        summary.path("word").asText(), summary.path("headline").asText());
        boolean isGreen = summary.path("tone").asText().equals("good");
        tell("the page says " + shown);
        if (isGreen && !lost.isEmpty()) {
            report(new Violation("a green run has lost something", lost.toString()));
        } else if (!isGreen && undisturbed.contains(run)) {
            report(new Violation("an undisturbed run does not end green", shown));
        }
    }

    private void judgeLeftovers(String run) {
        List<String> words = new ArrayList<>(world.model.leftovers(run));
        List<String> down = toBeSummarised.remove(run);
        if (!words.isEmpty() || !down.isEmpty()) {
            Desk.Answer page = new Desk(stage.port, "operator").get("/runs/%s/live".formatted(run));
            String summary = page.body().at("/run/ending").asText();
            if (!down.stream().allMatch(node -> summary.contains("host %s does not answer".formatted(node)))) {
                words.add(" node");
            }
            judge.requireNamed(words, summary, "the summary of a run");
        }
    }

    /** A reboot that only other nodes keep from going on must return its node to service before it asks. */
    void requireNotDrainedForNothing(String run) {
        boolean declaresReturn = runbookOf(run).matches(".*-(reboot-host|service-restart)");
        if (declaresReturn
                && struck.size() == 1
                && struck.get(0).startsWith("peer-")
                && world.ours().containsValue(run)) {
            report(new Violation(
                    "a node waits for a person while it is drained for nothing",
                    world.ours().keySet().toString()));
        }
    }

    /** The names of what runs other than this one have left out of service. */
    List<String> leftBefore(String run) {
        List<String> nodes = nodesOfCluster(run);
        return world.ours().entrySet().stream()
                .filter(outage -> !outage.getValue().equals(run))
                .filter(outage -> nodesOfCluster(outage.getValue()).stream().anyMatch(nodes::contains))
                .map(outage -> outage.getKey().name())
                .toList();
    }

    /** The application is down for one step, so that a halt does not find it. */
    void restartApplication(String node) {
        world.byOthers(() -> world.crash(node));
        delayed = () -> world.byOthers(() -> world.startWorkloads(node));
    }

    /** Makes the attempt now, and again at each moment until it returns true. */
    void atFirstChance(BooleanSupplier attempt) {
        if (!attempt.getAsBoolean()) {
            pending.add(attempt);
        }
    }

    // Disturbances that go through the product

    void hold(String node) {
        ScriptedCluster cluster = world.clusterOf(node);
        String path = "/api/v1/clusters/%s/hold".formatted(cluster.name());
        String until = LocalDate.ofInstant(stage.clock.instant(), ZoneOffset.UTC)
                .plusDays(30)
                .toString();
        Desk admin = new Desk(stage.port, "admin");
        Desk.Answer answer = admin.post(path, Map.of("until", until, "reason", "year end"));
        if (!answer.ok() && answer.status() != 409) {
            throw new IllegalStateException("the hold was refused: " + answer.message());
        }
        world.atRepair(() -> admin.post(path + "/lift", Map.of("reason", "over")));
    }

    void renameInInventory(String node) {
        stage.saveInventory(world.model, played.shape(), node);
        renamed = node;
        world.atRepair(() -> {
            stage.saveInventory(world.model, played.shape(), "");
            renamed = "";
        });
    }

    // The story

    void tell(String line) {
        long seconds = Duration.between(begun, stage.clock.instant()).toSeconds();
        story.add("%3d:%02d:%02d  %s".formatted(seconds / 3600, seconds / 60 % 60, seconds % 60, line));
    }

    void report(Violation violation) {
        violations.add(violation);
        tell("VIOLATION %s: %s".formatted(violation.kind(), violation.detail()));
    }

    String story() {
        return "-Dsimulation.replay=" + played + "\n" + String.join("\n", story);
    }
}
