package io.quiesce.simulation;

import io.quiesce.Quiesce;
import io.quiesce.scenario.MovableClock;
import io.quiesce.story.StoryWire;
import org.camunda.bpm.engine.impl.util.ClockUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The base of the simulation's tests. Its engine works on one step and one node at a time, so that a case can be replayed. */
@SpringBootTest(
        classes = Quiesce.class,
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {
            "spring.datasource.url=jdbc:h2:mem:simulation",
            "server.address=127.0.0.1",
            "quiesce.lab=true",
            "logging.level.io.quiesce=error",
            "quiesce.work.steps=1",
            "quiesce.work.nodes=1",
            "quiesce.work.take-over=3650d"
        })
@Import({StoryWire.class, MovableClock.AsPrimaryBean.class, Stage.StepWatch.class})
@DirtiesContext
abstract class Simulation {

    private static final InventoryFile INVENTORY = new InventoryFile();

    Stage stage;

    @DynamicPropertySource
    static void inventory(DynamicPropertyRegistry properties) {
        properties.add("quiesce.inventory", INVENTORY.path::toString);
    }

    @BeforeEach
    void setStage(ApplicationContext beans, @LocalServerPort int port) {
        stage = new Stage(beans, port, INVENTORY);
    }

    /** All engines of the JVM share Camunda's clock. */
    @AfterEach
    void resetClock() {
        ClockUtil.reset();
    }
}
