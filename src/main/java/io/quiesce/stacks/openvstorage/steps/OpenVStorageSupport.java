package io.quiesce.stacks.openvstorage.steps;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.OutstandingItem;
import io.quiesce.inventory.Stack;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.NodeStopCode;
import io.quiesce.stacks.openvstorage.plan.ShutdownCode;
import io.quiesce.stacks.openvstorage.plan.VPoolCode;
import io.quiesce.stacks.openvstorage.steps.flush.VolumeCleanup;
import io.quiesce.stacks.openvstorage.steps.health.CheckEnvironment;
import io.quiesce.stacks.openvstorage.steps.shutdown.LiveObstacles;
import io.quiesce.stacks.openvstorage.steps.shutdown.OutstandingOfShutdown;
import io.quiesce.stacks.openvstorage.steps.shutdown.PowerOffGate;
import io.quiesce.stacks.openvstorage.steps.shutdown.RebootGate;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.steps.lifecycle.SeriesOptions;
import io.quiesce.steps.support.Absence;
import io.quiesce.steps.support.LeaveOut;
import io.quiesce.steps.support.StackRemains;
import io.quiesce.steps.support.StackSupport;
import io.quiesce.steps.support.StartSetting;
import io.quiesce.steps.support.StopObstacles;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Supplies the Open vStorage behaviour to the steps that all stacks share. */
@Component
public final class OpenVStorageSupport implements StackSupport {

    private static final Map<String, StartSetting> SHUTDOWN_SETTINGS = Map.ofEntries(
            Map.entry("drainLimit", StartSetting.DRAIN_LIMIT),
            Map.entry(LeaveOut.SETTING, StartSetting.LEAVE_OUT),
            Map.entry("powerOffBackend", StartSetting.choice("powerOffBackend", "true", "false", "false")));
    private static final Map<String, StartSetting> NODE_STOP_SETTINGS = Map.ofEntries(
            Map.entry("drainLimit", StartSetting.DRAIN_LIMIT),
            Map.entry("node", StartSetting.NODE),
            Map.entry("vms", StartSetting.choice("vms", "stop", "refuse", "stop")));
    private static final Map<String, StartSetting> REBOOT_SETTINGS =
            Map.of("drainLimit", StartSetting.DRAIN_LIMIT, "node", StartSetting.NODE);

    /** A series reboots backend nodes only on request, because Quiesce cannot fully check that ALBA can spare one. */
    private static final Map<String, StartSetting> SERIES_SETTINGS = Map.ofEntries(
            Map.entry("drainLimit", StartSetting.DRAIN_LIMIT),
            Map.entry(SeriesOptions.ONLY_NODES, SeriesOptions.onlyNodesOr("optional.extra, master")));

    public static final Map<String, Map<String, StartSetting>> RUNBOOKS = Map.ofEntries(
            Map.entry("open-vstorage-shutdown", SHUTDOWN_SETTINGS),
            Map.entry(
                    RestartPreflightResult.RESTART,
                    Map.of("drainLimit", StartSetting.DRAIN_LIMIT, LeaveOut.SETTING, StartSetting.LEAVE_OUT)),
            Map.entry(OpenVStorage.STACK.statusRunbook(), Map.of()),
            Map.entry(CheckEnvironment.HEALTH_CHECK, Map.of("drainLimit", StartSetting.DRAIN_LIMIT)),
            Map.entry("open-vstorage-stop-server", NODE_STOP_SETTINGS),
            Map.entry(ShutdownPreflightResult.REBOOT, REBOOT_SETTINGS),
            Map.entry("open-vstorage-rolling-reboot", SERIES_SETTINGS));

    private final ObjectProvider<ShutdownRecords> records;
    private final ObjectProvider<VolumeCleanup> leftOnVolumes;
    private final ObjectProvider<OutstandingOfShutdown> outstanding;
    private final ObjectProvider<PowerOffGate> gate;
    private final ObjectProvider<RebootGate> rebootGate;
    private final ObjectProvider<LiveObstacles> obstacles;

    public OpenVStorageSupport(
            ObjectProvider<ShutdownRecords> records,
            ObjectProvider<VolumeCleanup> leftOnVolumes,
            ObjectProvider<OutstandingOfShutdown> outstanding,
            ObjectProvider<PowerOffGate> gate,
            ObjectProvider<RebootGate> rebootGate,
            ObjectProvider<LiveObstacles> obstacles) {
        this.records = records;
        this.leftOnVolumes = leftOnVolumes;
        this.outstanding = outstanding;
        this.gate = gate;
        this.rebootGate = rebootGate;
        this.obstacles = obstacles;
    }

    @Override
    public Stack stack() {
        return OpenVStorage.STACK;
    }

    @Override
    public Map<String, Map<String, StartSetting>> runbooks() {
        return RUNBOOKS;
    }

    @Override
    public Map<String, Absence> skips() {
        return Map.of(
                "recordRunningVirtualMachines",
                Absence.SKIPPED_AT_GUEST_STOP,
                "askVirtualMachinesToStop",
                Absence.SKIPPED_AT_GUEST_STOP,
                "sampleVirtualMachines",
                Absence.SKIPPED_AT_GUEST_STOP,
                "destroyVirtualMachines",
                Absence.SKIPPED_AT_GUEST_STOP,
                "beginFlush",
                Absence.SKIPPED_AT_FLUSH,
                "sampleFlush",
                Absence.SKIPPED_AT_FLUSH,
                "deleteSnapshots",
                Absence.SKIPPED_AT_SNAPSHOT_DELETION,
                "powerOffNodes",
                Absence.SKIPPED_AT_POWER_OFF,
                "waitUntilDown",
                Absence.SKIPPED_AFTER_POWER_OFF,
                "lookForNodes",
                Absence.SKIPPED_AT_POWER_ON);
    }

    @Override
    public Set<String> nodesSwitchedOff(String runId) {
        return new HashSet<>(records.getObject().findByRun(runId).stoppedNodes());
    }

    @Override
    public StopObstacles findObstaclesToStopping(StepContext context, Collection<Target> going) {
        return obstacles.getObject().find(context, going);
    }

    @Override
    public FailureReason failureReasonOf(List<Finding> found) {
        return found.stream()
                        .anyMatch(finding -> NodeStopCode.QUORUM_AT_RISK.id().equals(finding.code()))
                ? OpenVStorageFailureReason.QUORUM_AT_RISK
                : OpenVStorageFailureReason.NODE_NEEDED;
    }

    @Override
    public Optional<Failure> checkPowerOffPreconditions(StepContext context, Collection<Target> going) {
        return gate.getObject().findUnmetPrecondition(context, going);
    }

    @Override
    public Optional<Outcome> drainAgain(StepContext context, String step, Collection<Target> going) {
        return rebootGate.getObject().drainAgain(context, step, going);
    }

    @Override
    public Optional<Failure> checkRebootPreconditions(StepContext context, Collection<Target> going) {
        return rebootGate.getObject().findUnmetPrecondition(context, going);
    }

    @Override
    public StackRemains cleanUp(StepContext context) {
        return leftOnVolumes.getObject().remove(context);
    }

    @Override
    public List<OutstandingItem> findOutstandingItems(String runId) {
        return outstanding.getObject().findByRun(runId);
    }

    @Override
    public Set<String> nodesWithDataAtStake(String runId) {
        return outstanding.getObject().notYetFlushed(runId);
    }

    @Override
    public void saveCautions(String runId) {
        outstanding.getObject().keepCautions(runId);
    }

    @Override
    public List<String> findGuestsThatAreOff(StepContext context, Map<String, NodePresence> nodes) {
        return outstanding.getObject().machinesOff(context, nodes);
    }

    /** Source: the package lists of the framework's updater, which upgrades all nodes together. */
    @Override
    public List<String> packages() {
        return List.of("openvstorage*", "volumedriver-*", "alba", "alba-ee", "arakoon", "iscsi-manager");
    }

    @Override
    public List<FindingCode> dataWarnings() {
        return Stream.<FindingCode>concat(
                        Stream.of(VPoolCode.values()),
                        Stream.of(
                                ShutdownCode.OFF_ALREADY,
                                ShutdownCode.VM_CANNOT_BE_ASKED,
                                ShutdownCode.VM_SAVED_TO_DISK,
                                ShutdownCode.VMS_LEFT_OUT,
                                ShutdownCode.VOLUMES_LEFT_OUT,
                                ShutdownCode.VPOOL_NOT_IN_INVENTORY))
                .toList();
    }
}
