package io.quiesce.openvstorage.steps;

import io.quiesce.command.FanOut;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.lease.Leases;
import io.quiesce.openvstorage.Flush;
import io.quiesce.openvstorage.ShutdownPlan;
import io.quiesce.openvstorage.VPoolProbe;
import io.quiesce.openvstorage.Volume;
import io.quiesce.openvstorage.Volumes;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.steps.StackSupport;
import io.quiesce.work.Assignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Removes a run's snapshots and probe files from the volumes and vPools of its cluster. Safe to repeat. */
@Component
final class LeftOnVolumes {

    private final ApprovedPlan plans;
    private final Records records;
    private final Checks checks;
    private final Leases leases;
    private final Inventory inventory;
    private final FanOut fanOut;

    LeftOnVolumes(
            ApprovedPlan plans, Records records, Checks checks, Leases leases, Inventory inventory, FanOut fanOut) {
        this.plans = plans;
        this.records = records;
        this.checks = checks;
        this.leases = leases;
        this.inventory = inventory;
        this.fanOut = fanOut;
    }

    StackSupport.Remains remove(Assignment assignment) {
        List<String> done = new ArrayList<>();
        List<String> left = new ArrayList<>();
        snapshots(assignment, done, left);
        probeFiles(assignment, done, left);
        return new StackSupport.Remains(done, left);
    }

    private void snapshots(Assignment assignment, List<String> done, List<String> left) {
        String rootId = assignment.rootId();
        if (!records.of(rootId).flushed()) {
            return;
        }
        Optional<ShutdownPlan> plan = plans.made(rootId, SurveyedPlan.class).map(SurveyedPlan::plan);
        if (plan.isEmpty()) {
            return;
        }
        Volumes volumes = new Volumes(assignment.runner());
        Flush.Sample ended =
                FlushOf.over(plan.get(), fanOut, (target, pools) -> volumes.end(target, pools, Snapshots.of(rootId)));

        List<String> notRead = new ArrayList<>();
        ended.notRead()
                .forEach((target, why) -> notRead.add(
                        target.node() + ": snapshots named " + Snapshots.of(rootId) + " may be left: " + why));
        for (Volume volume : ended.left(Set.copyOf(plan.get().leftOut()))) {
            notRead.add(volume.key() + ": a snapshot named " + Snapshots.of(rootId) + " may be left: "
                    + volume.state().word());
        }
        if (notRead.isEmpty()) {
            records.change(rootId, record -> record.withFlushed(false));
            done.add("no snapshot of this run is left");
        }
        left.addAll(notRead);
    }

    private void probeFiles(Assignment assignment, List<String> done, List<String> left) {
        String rootId = assignment.rootId();
        List<String> places = checks.of(rootId).probed();
        if (places.isEmpty()) {
            return;
        }
        String clusterName = leases.ofRun(rootId).cluster();
        Optional<Cluster> known = inventory.cluster(clusterName);
        if (known.isEmpty()) {
            places.forEach(place -> left.add(
                    "%s: files of a probe may be left: the inventory has no cluster %s".formatted(place, clusterName)));
            return;
        }
        Cluster cluster = known.get();
        VPoolProbe probe = new VPoolProbe(assignment.runner());
        List<String> notGone = new ArrayList<>();
        for (String place : places) {
            Target target = new Target(cluster.name(), place.substring(0, place.indexOf('/')));
            String name = place.substring(place.indexOf('/') + 1);
            cluster.vpools().stream().filter(vpool -> vpool.name().equals(name)).forEach(vpool -> {
                Reading<List<String>> files =
                        Reading.readable(() -> probe.remove(target, vpool, ProbeFiles.run(rootId)));
                if (files instanceof Reading.NotRead<List<String>> failed) {
                    notGone.add(place);
                    left.add(place + ": files of a probe may be left: " + failed.why());
                }
                files.asOptional().filter(some -> !some.isEmpty()).ifPresent(some -> {
                    notGone.add(place);
                    left.add(target.node() + ": files of a probe are left: " + String.join(", ", some));
                });
            });
        }
        checks.change(rootId, record -> record.withProbed(notGone));
        if (notGone.isEmpty()) {
            done.add("no file of a probe is left on a vPool");
        }
    }
}
