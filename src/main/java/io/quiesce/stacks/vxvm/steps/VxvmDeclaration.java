package io.quiesce.stacks.vxvm.steps;

import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.stacks.vxvm.plan.ShutdownFindings;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.MovedGroups;
import io.quiesce.steps.support.JavaStack;
import io.quiesce.steps.support.LeaveOut;
import io.quiesce.steps.support.StartSetting;
import java.util.List;
import java.util.Map;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Declares the stack, its runbooks and its packages. */
@Configuration(proxyBeanMethods = false)
public final class VxvmDeclaration {

    private static final StartSetting SERVICE_GROUPS =
            StartSetting.choice("serviceGroups", "switch", "offline", "switch");

    private static final Map<String, StartSetting> OF_LEAVE =
            Map.of("drainLimit", StartSetting.DRAIN_LIMIT, "node", StartSetting.NODE, "serviceGroups", SERVICE_GROUPS);
    private static final Map<String, StartSetting> OF_CLUSTER =
            Map.of("drainLimit", StartSetting.DRAIN_LIMIT, LeaveOut.SETTING, StartSetting.LEAVE_OUT);

    private static final Map<String, Map<String, StartSetting>> RUNBOOKS = Map.of(
            "vxvm-clean-leave",
            OF_LEAVE,
            Vxvm.STOP_NODE,
            OF_LEAVE,
            Vxvm.STACK.shutdownRunbook(),
            OF_CLUSTER,
            Vxvm.RESTART,
            OF_CLUSTER,
            LeavePreflightResult.REBOOT,
            Map.of(
                    "drainLimit",
                    StartSetting.DRAIN_LIMIT,
                    "node",
                    StartSetting.NODE,
                    "serviceGroups",
                    SERVICE_GROUPS,
                    MovedGroups.NAME,
                    MovedGroups.SETTING),
            "vxvm-rolling-reboot",
            Map.of(
                    "drainLimit",
                    StartSetting.DRAIN_LIMIT,
                    "serviceGroups",
                    SERVICE_GROUPS,
                    MovedGroups.NAME,
                    MovedGroups.SETTING),
            Vxvm.REJOIN,
            Map.of(
                    "drainLimit",
                    StartSetting.DRAIN_LIMIT,
                    "node",
                    StartSetting.NODE,
                    MovedGroups.NAME,
                    MovedGroups.SETTING),
            Vxvm.STACK.statusRunbook(),
            Map.of(),
            CheckMembers.ASSESS_RECOVERY,
            Map.of("drainLimit", StartSetting.DRAIN_LIMIT));

    /** The vendor's packages all have this prefix, as VRTSvxvm and VRTSvcs do. */
    private static final List<String> PACKAGES = List.of("VRTS*");

    private VxvmDeclaration() {}

    @Bean("vxvmStack")
    public static JavaStack declared() {
        return new JavaStack(Vxvm.STACK, RUNBOOKS, PACKAGES, List.of(), ShutdownFindings.REFUSED_LAYOUTS);
    }
}
