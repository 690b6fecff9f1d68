package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.camunda.bpm.engine.impl.cfg.CommandChecker;
import org.junit.jupiter.api.Test;

class ClusterChecksTest {

    /** The checks go by name, so another engine could add or rename one unnoticed. */
    @Test
    void knowsEachCheckOfTheEngineThatChangesARun() {
        List<String> others = Stream.of(CommandChecker.class.getMethods())
                .map(Method::getName)
                .filter(name -> name.matches(".*(ProcessInstance|Job).*") && !name.matches(".*(Read|Historic).*"))
                .filter(ClusterChecks.CHANGES_ANY_RUN.asMatchPredicate().negate())
                .toList();

        assertThat(others).containsExactlyInAnyOrder(ClusterChecks.DELETE_RUN, "checkCreateProcessInstance");
    }
}
