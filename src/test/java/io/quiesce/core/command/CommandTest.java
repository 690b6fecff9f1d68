package io.quiesce.core.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CommandTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "-rf", "a/b", "a b", "a*", "a\n"})
    void refusesAnIdThatIsNoPlainFileName(String id) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Command.readOnly(id, "true", SECOND))
                .withMessageContaining("'" + id + "'");
    }

    @Test
    void theNameOfAWrappedCommandStaysOneComment() {
        assertThat(Command.change("a", "true", SECOND)
                        .wrapping("virsh start 'a\nb'")
                        .line())
                .isEqualTo("# runs: virsh start 'a b'\ntrue");
    }

    @Test
    void refusesAnEmptyLine() {
        assertThatIllegalArgumentException().isThrownBy(() -> Command.readOnly("a", " ", SECOND));
    }

    @Test
    void refusesADeadlineThatHasPassed() {
        assertThatIllegalArgumentException().isThrownBy(() -> Command.readOnly("a", "true", Duration.ZERO));
    }

    @Test
    void aRequestToAPowerControlIsNoActOfItsNode() {
        assertThat(Command.power("a", "power on", SECOND).kind().isChange()).isFalse();
        assertThat(Command.readOnly("a", "true", SECOND).kind().isChange()).isFalse();
        assertThat(Command.change("a", "true", SECOND).kind().isChange()).isTrue();
        assertThat(Command.lastChange("a", "true", SECOND).kind().isChange()).isTrue();
        assertThat(Command.longChange("a", "true", SECOND).kind().isChange()).isTrue();
    }

    @Test
    void doesNotPrintItsInput() {
        assertThat(Command.readOnly("a", "cat", SECOND).withInput("s3cret"))
                .hasToString("Command[id=a, line=cat, kind=READ, deadline=PT1S]");
    }
}
