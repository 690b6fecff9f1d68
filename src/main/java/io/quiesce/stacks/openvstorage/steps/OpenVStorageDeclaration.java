package io.quiesce.stacks.openvstorage.steps;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.ShutdownCode;
import io.quiesce.stacks.openvstorage.plan.VPoolCode;
import io.quiesce.stacks.openvstorage.steps.health.CheckEnvironment;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.steps.lifecycle.SeriesOptions;
import io.quiesce.steps.support.JavaStack;
import io.quiesce.steps.support.LeaveOut;
import io.quiesce.steps.support.StartSetting;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Declares the stack, its runbooks and its packages. */
@Configuration(proxyBeanMethods = false)
public final class OpenVStorageDeclaration {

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

    private static final Map<String, Map<String, StartSetting>> RUNBOOKS = Map.ofEntries(
            Map.entry("open-vstorage-shutdown", SHUTDOWN_SETTINGS),
            Map.entry(
                    RestartPreflightResult.RESTART,
                    Map.of("drainLimit", StartSetting.DRAIN_LIMIT, LeaveOut.SETTING, StartSetting.LEAVE_OUT)),
            Map.entry(OpenVStorage.STACK.statusRunbook(), Map.of()),
            Map.entry(CheckEnvironment.HEALTH_CHECK, Map.of("drainLimit", StartSetting.DRAIN_LIMIT)),
            Map.entry("open-vstorage-stop-server", NODE_STOP_SETTINGS),
            Map.entry(ShutdownPreflightResult.REBOOT, REBOOT_SETTINGS),
            Map.entry("open-vstorage-rolling-reboot", SERIES_SETTINGS));

    /** Source: the package lists of the framework's updater, which upgrades all nodes together. */
    private static final List<String> PACKAGES =
            List.of("openvstorage*", "volumedriver-*", "alba", "alba-ee", "arakoon", "iscsi-manager");

    private static final List<FindingCode> DATA_WARNINGS = Stream.<FindingCode>concat(
                    Stream.of(VPoolCode.values()),
                    Stream.of(
                            ShutdownCode.OFF_ALREADY,
                            ShutdownCode.VM_CANNOT_BE_ASKED,
                            ShutdownCode.VM_SAVED_TO_DISK,
                            ShutdownCode.VMS_LEFT_OUT,
                            ShutdownCode.VOLUMES_LEFT_OUT,
                            ShutdownCode.VPOOL_NOT_IN_INVENTORY))
            .toList();

    private OpenVStorageDeclaration() {}

    @Bean("openVStorageStack")
    public static JavaStack declared() {
        return new JavaStack(OpenVStorage.STACK, RUNBOOKS, PACKAGES, DATA_WARNINGS, List.of());
    }
}
