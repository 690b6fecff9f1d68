package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quiesce.inventory.yaml.InventoryFile;
import io.quiesce.support.Stacks;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.io.support.SpringFactoriesLoader;

class StartFailureAnalyzerTest {

    @TempDir
    Path folder;

    @Test
    void saysWhatIsWrongHoweverDeepItIsWrapped() {
        Throwable faults = catchThrowable(() -> InventoryFile.read(folder.resolve("inventory.yml"), Stacks.KNOWN));

        FailureAnalysis analysis =
                new StartFailureAnalyzer().analyze(new IllegalStateException("bean", new RuntimeException(faults)));

        assertThat(analysis.getDescription())
                .contains("inventory.yml has one error:")
                .contains("no such file");
        assertThat(analysis.getAction()).contains("inventory/sample.yml");
    }

    @Test
    void leavesOtherFailuresToSpringBoot() {
        assertThat(new StartFailureAnalyzer().analyze(new IllegalStateException("bean")))
                .isNull();
    }

    @Test
    void springBootFindsIt() {
        assertThat(SpringFactoriesLoader.forDefaultResourceLocation().load(FailureAnalyzer.class, ignoreOthers()))
                .hasAtLeastOneElementOfType(StartFailureAnalyzer.class);
    }

    /** Skips those of Spring Boot's own analyzers that cannot be created without an application context. */
    private static SpringFactoriesLoader.FailureHandler ignoreOthers() {
        return (type, name, failure) -> {};
    }
}
