package io.quiesce.automation.status;

import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** Switches the state after runs on or off in a shared application, whose other tests do without it. */
public final class StateAfterRuns {

    private StateAfterRuns() {}

    public static void take(boolean on, ApplicationContext beans) {
        ReflectionTestUtils.setField(beans.getBean(StateRecorder.class), "settings", new StatusSettings(on, 1));
    }
}
