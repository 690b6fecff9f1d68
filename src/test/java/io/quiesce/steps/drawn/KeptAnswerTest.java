package io.quiesce.steps.drawn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeptAnswerTest {

    private static List<String> kept(String how, String printed) {
        return new ExpectedResult(Set.of(0), true, new AnswerFormat(how), Optional.of("answer"))
                .valuesToKeep(new Exited(0, Output.of(printed), Output.EMPTY));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.10", "1e3", "0.00000010", "12345678901234567890.5", "true", "{\"v\":[2.50]}"})
    void aJsonValueIsKeptAsItWasWritten(String value) {
        assertThat(kept("/a", "{\"z\": \"x\", \"a\": " + value + ", \"b\": null}"))
                .containsExactly(value);
        assertThat(kept("/a", "{\"a\": [\"x\", " + value + "]}")).containsExactly("x", value);
    }

    @Test
    void aMaskedAnswerIsNotPassedOnToALaterCommand() {
        String answer = "{\"user\": \"olga\", \"password\": \"[masked]\"}";

        assertThatThrownBy(() -> kept("/password", answer)).hasMessageContaining("masked");
        assertThat(kept("/user", answer)).containsExactly("olga");
    }

    @Test
    void anAnswerThatIsNotUtf8IsRefusedInsteadOfAltered() {
        String latin1 = new String("Köln".getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);

        assertThatThrownBy(() -> kept("text", latin1)).hasMessageContaining("not UTF-8");
        assertThatThrownBy(() -> kept("lines", "Bonn\n" + latin1)).hasMessageContaining("not UTF-8");
        assertThat(kept("text", "Köln")).containsExactly("Köln");
    }

    @Test
    void anAnswerWithAMaskedPartIsRefused() {
        assertThatThrownBy(() -> kept("lines", "vol1\nvol-[masked]")).hasMessageContaining("is masked");
    }
}
