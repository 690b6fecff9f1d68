package io.quiesce.stacks.openvstorage.vms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.UnreadableOutputException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KernelAddressTest {

    @ParameterizedTest
    @CsvSource({
        "0700000A:0801, 10.0.0.7",
        "0000000000000000FFFF00000700000A:C0DE, 10.0.0.7",
        "B80D0120000000000000000001000000:0801, 2001:db8:0:0:0:0:0:1"
    })
    void readsWhatTheKernelShows(String shown, String address) {
        assertThat(KernelAddress.parse(shown)).isEqualTo(address);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "07:0801", "xyz"})
    void refusesWhatIsNoAddress(String shown) {
        assertThatThrownBy(() -> KernelAddress.parse(shown)).isInstanceOf(UnreadableOutputException.class);
    }
}
