package io.quiesce.steps.power;

import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.RebootOption;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

@Described(
        name = "Drop hosts with nothing to do",
        internal = true,
        text = "After the download of a series with onlyIfNeeded, takes their turn from the hosts that have nothing to "
                + "install, need no reboot and have no change still in effect.",
        raisesStepFailed = false)
@Component
record DropIdleTurns(SeriesStore store, AskIfRebootIsDue due) implements Step {

    @Override
    public Outcome run(Run run) {
        Map<String, String> settings = run.lock().settings();
        if (RebootOption.PATCH.isOn(settings) && RebootOption.ONLY_IF_NEEDED.isOn(settings)) {
            List<TurnProgress> waiting = store.find(run.id()).orElseThrow().turns(TurnState.WAITING);
            List<String> idle = due.idle(
                    run,
                    waiting.stream()
                            .flatMap(turn -> turn.turn().nodes().stream())
                            .toList());
            for (TurnProgress turn : waiting) {
                if (idle.containsAll(turn.turn().nodes()) && store.markNotNeeded(run.id(), turn)) {
                    run.note("%s has nothing to install, and needs no reboot.".formatted(turn.name()));
                }
            }
        }
        return Outcome.done();
    }
}
