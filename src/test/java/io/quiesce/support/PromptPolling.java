package io.quiesce.support;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Makes every {@code await()} check its condition at once, and then at intervals that grow to 100 ms. By default it
 * sleeps for a whole interval first, also when the condition holds already.
 */
public final class PromptPolling implements LauncherSessionListener {

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultPollInterval((poll, previous) -> Duration.ofMillis(Math.min(100, 10L * poll)));
    }
}
