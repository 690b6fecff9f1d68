package io.quiesce.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Reading.Read;
import org.junit.jupiter.api.Test;

class ReadingTest {

    /** Plans and check results quote the reason, and a built-in command's standard output arrives unmasked. */
    @Test
    void theReasonHoldsNoSecret() {
        SecretMask.KNOWN.add("zq-in-a-reason");
        Exited refused = new Exited(1, Output.of("no login with zq-in-a-reason\n"), Output.EMPTY);

        assertThat(new NotRead<String>(Reading.endingText(refused), refused).why())
                .isEqualTo("exit code 1: no login with [masked]");
    }

    @Test
    void theExcerptOfAnUnknownLineDoesNotEndInHalfASecret() {
        SecretMask.KNOWN.add("zq-across-the-cut");

        assertThat(new UnreadableOutputException("a probe", "x".repeat(290) + "zq-across-the-cut", "a number"))
                .hasMessageContaining("x[masked]")
                .hasMessageNotContaining("zq-");
    }

    @Test
    void anAnswerOfWhichOnlyTheBeginningWasKeptIsNotRead() {
        Exited flooded = new Exited(0, new Output("everything is closed\n", 10L << 30, "…"), Output.EMPTY);

        Reading<String> reading =
                Reading.of(flooded, exited -> new Read<>(exited.out().text()));

        assertThat(reading)
                .isEqualTo(new NotRead<String>("the output exceeds the size limit: 10737418240 bytes", flooded));
    }

    @Test
    void truncatedStandardErrorDoesNotSpoilTheAnswer() {
        Exited complaining = new Exited(0, Output.of("closed\n"), new Output("warning", 10L << 30, "…"));

        assertThat(Reading.of(complaining, exited -> new Read<>(exited.out().text())))
                .isEqualTo(new Read<>("closed\n"));
    }
}
