package io.quiesce.steps.children;

import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.children.SeriesOrder.Tiers;
import org.springframework.stereotype.Component;

/** Plans the run of a site as a series with one turn for each cluster; see {@link PlanSeries}. */
@Described(
        name = "Plan site",
        internal = true,
        text = "Makes a plan-only run for each cluster of a site, and merges their plans into one. It changes nothing.",
        inputs = {
            @Described.Input(
                    name = "runbookSuffix",
                    label = "Runbook of each stack",
                    group = "What",
                    text = "The end of its id: shutdown runs ceph-shutdown on a Ceph cluster.",
                    kind = InputKind.TEXT,
                    pattern = "[A-Za-z][A-Za-z0-9._-]{0,99}",
                    message = "is not the end of the id of a process",
                    ofCall = true),
            @Described.Input(
                    name = "tierOrder",
                    label = "Order of the tiers",
                    group = "Where",
                    text = "listed for a shutdown, reversed for a restart.",
                    kind = InputKind.CHOICE,
                    choices = {"listed", "reversed"},
                    defaultValue = "listed",
                    ofCall = true)
        },
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false)
@Component
record PlanSite(PlanSeries series) implements Step {

    @Override
    public Outcome run(Run run) {
        String suffix = run.inputs().getOrDefault("runbookSuffix", "").strip();
        boolean reversed = run.inputs().getOrDefault("tierOrder", "").strip().equals("reversed");
        return series.makePlan(run, new SeriesOrder(suffix, "", "", reversed ? Tiers.REVERSED : Tiers.AS_LISTED));
    }
}
