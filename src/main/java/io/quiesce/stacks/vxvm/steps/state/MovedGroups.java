package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.run.lock.ClusterLock;
import io.quiesce.steps.support.StartSetting;

/** The start variable that says whether failover groups return to their node, which is a second outage, or stay. */
public final class MovedGroups {

    public static final String NAME = "movedGroups";
    public static final StartSetting SETTING = StartSetting.choice(NAME, "return", "stay", "return");

    private MovedGroups() {}

    public static boolean stay(ClusterLock lock) {
        return "stay".equals(lock.settings().get(NAME));
    }
}
