package io.quiesce.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressTest {

    @ParameterizedTest
    @CsvSource({
        "ovs-m1, ovs-m1",
        "M1.Example.Org., m1.example.org",
        "10.0.0.11, 10.0.0.11",
        "::1, 0:0:0:0:0:0:0:1",
        "FE80::0A%eth0, fe80:0:0:0:0:0:0:a%eth0",
        "2001:db8:0:0:0:0:0:1, 2001:db8:0:0:0:0:0:1",
        "::ffff:10.0.0.1, 10.0.0.1"
    })
    void isTheSameHoweverItIsWritten(String text, String canonical) {
        assertThat(Address.canonical(text)).contains(canonical);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1:2222",
                "host:22",
                "12:30",
                "127.0.0.256",
                "127.0.0.011",
                "127.1",
                "12",
                "1::2::3",
                "1:2:3:4:5:6:7:8:9",
                "::12345",
                ":",
                "fe80::1%",
                "a b",
                "-a",
                ""
            })
    void rejectsAnAddressWithAPortOrInvalidNumbers(String text) {
        assertThat(Address.canonical(text)).isEmpty();
    }
}
