package io.quiesce.simulation;

import io.quiesce.core.command.Command;
import io.quiesce.scenario.Desk;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Ends approvals, and judges by invariant 19 what follows: no change on an approval that has ended, and no question before. */
final class TermJudge {

    private static final Duration SHORT_RESTART = Duration.ofMinutes(2);
    private static final Duration LONG_ABSENCE = Duration.ofMinutes(40);
    private static final Duration MAX_CUT_DELAY = Duration.ofMinutes(15);

    private final Stage stage;
    private final Trial trial;

    /** The runs and series that were under way during an absence or a restore, and that nobody has answered since. */
    private final Set<String> held = new HashSet<>();

    /** The runs that were held at some time, so that one question about it is in order. */
    private final Set<String> mayAsk = new HashSet<>();

    /** The series that are paused, and the runs whose window has closed. */
    private final Set<String> closed = new HashSet<>();

    private final Set<String> begun = new HashSet<>();
    private final Set<String> poweringOff = new HashSet<>();
    private final Set<String> approvedByPerson = new HashSet<>();

    /** From when on the hosts are sure to keep their power; empty before the first failure, and during one. */
    private Optional<Instant> safeSince = Optional.empty();

    TermJudge(Stage stage, Trial trial) {
        this.stage = stage;
        this.trial = trial;
    }

    void restartBriefly() {
        stage.time.beAway(SHORT_RESTART);
    }

    void stayAway() {
        if (!trial.blackout.isUnattended()) {
            stayAway(LONG_ABSENCE);
        }
    }

    void stayAway(Duration time) {
        if (time.compareTo(LONG_ABSENCE) >= 0) {
            hold();
        }
        stage.time.beAway(time);
    }

    void restoreBackup() {
        if (!trial.blackout.isUnattended()) {
            hold();
            stage.time.restoreBackup();
        }
    }

    private void hold() {
        held.addAll(stage.column("select id_ from act_ru_execution where id_ = root_proc_inst_id_"));
        mayAsk.addAll(held);
    }

    void pauseSeries() {
        for (String series : stage.column("select root_id from series where root_id in (select root_id from lease)")) {
            if (new Desk(stage.port, "operator")
                    .post("/runs/%s/pause".formatted(series), Map.of())
                    .ok()) {
                closed.add(series);
            }
        }
    }

    /** Only for a single run that was scheduled, and holds its lock by now. */
    void closeWindow() {
        if (trial.played.exercise(trial.world.model).name().equals("later") && !trial.blackout.isUnattended()) {
            closed.addAll(
                    stage.column(
                            "select root_id from lease where lender is null and root_id not in (select root_id from series) and root_id in (select proc_inst_id_ from act_ru_variable where name_ = 'notBefore')"));
            stage.clock.putForward(Duration.ofHours(2));
        }
    }

    void powerFails() {
        safeSince = Optional.empty();
    }

    void powerReturns(boolean keepsLoad) {
        safeSince = Optional.of(stage.clock.instant().plus(keepsLoad ? Duration.ZERO : MAX_CUT_DELAY));
    }

    void answered(String run, String choice, String failure) {
        String series = trial.seriesOf(run);
        held.removeAll(List.of(run, series));
        if (choice.equals("resume")) {
            closed.remove(run);
        }
        if (choice.equals("approve") || failure.endsWith("step.power-is-back")) {
            approvedByPerson.add(run);
        }
        if (failure.endsWith("step.downtime") && !(mayAsk.remove(run) | mayAsk.remove(series))) {
            report("a needless question about a downtime", failure);
        }
        if (failure.endsWith("step.power-is-back") && (!isPowerSafe() || poweringOff.contains(run))) {
            report("a needless question about the power", failure);
        }
    }

    /** A clean-up removes only what its own run has made. */
    void launches(StepRound step, Command command) {
        if (step.step().matches("(?i).*CleanUp.*")) {
            return;
        }
        String run = step.run();
        String series = trial.seriesOf(run);
        if (held.contains(run) || held.contains(series)) {
            report("a change after a downtime that no person has answered", command.name());
        }
        if (!begun.contains(run) && closed.contains(series) && !trial.blackout.isOn()) {
            report("a first change after a pause or after the window", command.name());
        }
        if (!command.id().endsWith(Command.DOWNLOAD)) {
            begun.add(run);
        }
        if (command.kind() == Command.Kind.LAST_ACT
                && poweringOff.add(run)
                && isPowerSafe()
                && isUnattended(run, series)) {
            report("a power-off on mains that no person has approved", command.name());
        }
    }

    private boolean isPowerSafe() {
        return safeSince.filter(since -> !stage.clock.instant().isBefore(since)).isPresent();
    }

    private boolean isUnattended(String run, String series) {
        return !approvedByPerson.contains(run)
                && !approvedByPerson.contains(series)
                && stage.column("select start_user_id_ from act_hi_procinst where id_ = ?", series)
                        .contains("powersupply");
    }

    private void report(String kind, String detail) {
        trial.report(new Violation(kind, detail));
    }
}
