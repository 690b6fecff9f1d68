package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.PoolToFlush;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** A shutdown of the extra node e1, which owns the volume vp1/a, and of the master m1, which owns vp1/b. */
final class TwoNodes {

    static final Target E1 = new Target("ovs", "e1");
    static final Target M1 = new Target("ovs", "m1");
    static final Reading<VolumeReport> SILENT =
            new Reading.NotRead<>("no route", new NotStarted(NotStarted.Reason.UNREACHABLE, "no route"));
    static final ShutdownPlan PLAN = new ShutdownPlan(
            "ovs",
            "",
            List.of(),
            List.of(
                    new PoolToFlush("e1", "vp1", "/c", "vp1e1", List.of("a")),
                    new PoolToFlush("m1", "vp1", "/c", "vp1m1", List.of("b"))),
            List.of(),
            List.of(new NodeToPowerOff("e1", "e1")),
            List.of(new NodeToPowerOff("m1", "m1")),
            List.of(),
            List.of(),
            Map.of(),
            List.of());

    private TwoNodes() {}

    static Volume volume(String id, String owner, VolumeState state) {
        return new Volume(
                "vp1",
                id,
                Optional.of("vp1" + owner),
                state,
                "",
                OptionalLong.empty(),
                OptionalLong.empty(),
                List.of(),
                Optional.empty());
    }

    static Reading<VolumeReport> report(Volume... volumes) {
        return new Reading.Read<>(new VolumeReport(Set.of("vp1"), List.of(volumes), List.of()));
    }

    /** The answer of e1 alone. */
    static VolumeSample sample(Volume... volumes) {
        return Flush.sample(Map.of(E1, report(volumes)));
    }
}
