package io.quiesce.scenario.browser;

import java.time.Duration;
import java.util.function.Function;
import org.openqa.selenium.WebDriver;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.support.ui.WebDriverWait;

/** Tries again when a script of the page leads elsewhere. Chromium fails a command that this interrupts. */
final class WaitAcrossPages extends WebDriverWait {

    WaitAcrossPages(WebDriver driver, Duration timeout) {
        super(driver, timeout, Duration.ofMillis(200));
    }

    @Override
    public <V> V until(Function<? super WebDriver, ? extends V> condition) {
        return super.until(page -> {
            try {
                return condition.apply(page);
            } catch (WebDriverException failure) {
                if (String.valueOf(failure.getRawMessage()).contains("aborted by navigation")) {
                    return null;
                }
                throw failure;
            }
        });
    }
}
