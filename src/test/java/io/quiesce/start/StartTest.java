package io.quiesce.start;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartTest {

    @ParameterizedTest
    @CsvSource({
        "--quiesce.reset-admin, --quiesce.reset-admin=true",
        "--quiesce.lab-database, --quiesce.lab-database=true",
        "--quiesce.reset-admin=false, --quiesce.reset-admin=false",
        "--quiesce.inventory, --quiesce.inventory"
    })
    void aSwitchWithoutAValueMeansTrue(String argument, String spelledOut) {
        assertThat(Start.spelledOut(argument)).isEqualTo(spelledOut);
    }
}
