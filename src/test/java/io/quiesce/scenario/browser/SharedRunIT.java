package io.quiesce.scenario.browser;

import io.quiesce.scenario.ScenarioIT;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/** The base of tests that each check one aspect of the same run. The run happens once, before all of them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SharedRunIT extends ScenarioIT {

    /** Performs the run that all tests of the class check. */
    public abstract void happens();

    @BeforeAll
    void happensOnce() {
        super.beginWithAllNew();
        happens();
    }

    @Override
    @BeforeEach
    public void beginWithAllNew() {
        // the hosts stay as the run has left them
    }
}
