package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.openqa.selenium.remote.RemoteWebDriver;

/** Checks the accessibility of a page with axe. */
public final class Axe {

    private static final String SCRIPT = script();

    private Axe() {}

    /**
     * Fails, naming the rule and the element, if axe finds a serious or critical violation.
     *
     * @param leftOut selectors of third-party elements to exclude
     */
    public static void findsNothingSerious(RemoteWebDriver driver, String... leftOut) {
        // the page's content security policy would block a script element
        driver.executeScript(SCRIPT);
        Object found = driver.executeAsyncScript(
                "const [leftOut, done] = arguments; axe.run({ exclude: leftOut.map(each => [each]) }, { resultTypes: ['violations'] })"
                        + ".then(found => done(found.violations.filter(each => ['serious', 'critical'].includes(each.impact))"
                        + ".map(each => each.id + ': ' + each.nodes.map(node => node.target.join(' ') + ' ' + node.failureSummary)"
                        + ".join('; '))), failure => done([String(failure)]));",
                List.of(leftOut));

        assertThat((List<?>) found).as(driver.getCurrentUrl()).isEmpty();
    }

    private static String script() {
        try (InputStream script = Objects.requireNonNull(Axe.class.getResourceAsStream("/axe.min.js"), "axe.min.js")) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
