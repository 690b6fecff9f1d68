package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VulnerableJavaTest {

    @ParameterizedTest
    @CsvSource({
        "25.0.3+9-LTS, amd64, '', true",
        "25.0.5.0.3, x86_64, '', true",
        "25.0.5.1, amd64, '', false",
        "25.0.5.1+2, amd64, '', false",
        "25.0.6, amd64, '', false",
        "27.0.1+8, amd64, '', true",
        "26.0.2, amd64, '', true",
        "28, amd64, '', false",
        "25.0.3, aarch64, '', false",
        "25.0.3, amd64, -XX:-UseBASE64Intrinsics, false"
    })
    void exposureDependsOnVersionProcessorAndOption(
            String version, String architecture, String option, boolean isExposed) {
        assertThat(VulnerableJava.isExposed(Runtime.Version.parse(version), architecture, List.of(option)))
                .isEqualTo(isExposed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"src/deb/quiesce", "src/deb/quiesce.service", "pom.xml"})
    void eachLauncherHasTheWorkaround(Path launcher) throws IOException {
        assertThat(Files.readAllLines(launcher))
                .filteredOn(line -> line.contains("-Xmx512m"))
                .singleElement()
                .asString()
                .contains(VulnerableJava.WORKAROUND);
    }
}
