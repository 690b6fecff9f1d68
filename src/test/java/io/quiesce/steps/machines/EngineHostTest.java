package io.quiesce.steps.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineHostTest {

    private static final String GUEST = "00112233-4455-6677-8899-aabbccddeeff";

    @ParameterizedTest
    @CsvSource({
        "00112233-4455-6677-8899-AABBCCDDEEFF, true",
        "00112233445566778899aabbccddeeff, true",
        "33221100-5544-7766-8899-aabbccddeeff, true",
        "00112233-4455-6677-8899-aabbccddee00, false"
    })
    void recognisesItsVirtualMachineInEachSpelling(String own, boolean isSame, @TempDir Path folder)
            throws IOException {
        assertThat(new EngineHost(Files.writeString(folder.resolve("uuid"), own + "\n")).hasUuid(GUEST))
                .isEqualTo(isSame);
        assertThat(new EngineHost(own).hasUuid(GUEST)).isEqualTo(isSame);
    }

    @Test
    void refusesASettingThatIsNoId() {
        assertThatThrownBy(() -> new EngineHost("web01"))
                .hasMessageContainingAll("quiesce.own-machine-id", "web01", "UUID");
    }
}
