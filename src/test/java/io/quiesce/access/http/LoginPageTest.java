package io.quiesce.access.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LoginPageTest {

    @ParameterizedTest
    @ValueSource(strings = {"/", "/runs/7d1f", "/runs/7d1f?step=1#end"})
    void leadsToAPageOfOurs(String to) {
        assertThat(LoginPage.localPath(to)).isEqualTo(to);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "runs", "//evil.example/", "https://evil.example/", "/\\evil.example", "/\t/evil.example"})
    void leadsNowhereElse(String to) {
        assertThat(LoginPage.localPath(to)).isEqualTo("/");
    }

    @ParameterizedTest
    @CsvSource({
        "/runs?text={a}, /runs?text=%7Ba%7D",
        "/runs?text=%7Ba%7D&node=m1#end, /runs?text=%7Ba%7D&node=m1#end",
        "/runs/für x, /runs/f%C3%BCr%20x"
    })
    void encodesWhatAnAddressMayNotHold(String to, String encoded) {
        assertThat(LoginPage.encoded(to)).isEqualTo(encoded);
    }
}
