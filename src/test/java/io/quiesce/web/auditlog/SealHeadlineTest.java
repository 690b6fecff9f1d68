package io.quiesce.web.auditlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.seal.SealState;
import io.quiesce.record.seal.SealState.Verdict;
import io.quiesce.record.seal.chain.Stamp;
import io.quiesce.web.overview.PageTime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SealHeadlineTest {

    private static final Instant NOW = Instant.parse("2027-01-12T22:35:00Z");
    private static final Stamp OLDER = new Stamp(8, NOW.minusSeconds(600), "a");
    private static final Stamp NEWEST = new Stamp(9, NOW.minusSeconds(300), "b");

    private static SealHeadline of(Verdict verdict, Stamp verified, Stamp last, List<String> faults, String trouble) {
        return new SealHeadline(
                new SealState(verdict, NOW, verified, false, faults, last, 18_412, 1, List.of(), trouble),
                new PageTime(NOW, ZoneOffset.UTC));
    }

    @Test
    void vouchesOnlyForWhatWasVerified() {
        SealHeadline headline = of(Verdict.INTACT, OLDER, NEWEST, List.of(), "");

        assertThat(headline.tone()).isEqualTo("over");
        assertThat(headline.sentence()).contains("22:25", "Newer entries are not verified yet");
        assertThat(headline.detail()).contains("18,412", "22:30", "1 entry is not sealed");
    }

    @Test
    void isGoodOnlyIfItCoversEveryEntry() {
        SealState whole = new SealState(Verdict.INTACT, NOW, NEWEST, false, List.of(), NEWEST, 9, 0, List.of(), "");

        assertThat(new SealHeadline(whole, new PageTime(NOW, ZoneOffset.UTC)).tone())
                .isEqualTo("good");
        assertThat(of(Verdict.INTACT, NEWEST, NEWEST, List.of(), "").tone())
                .as("with an entry that is not sealed")
                .isEqualTo("over");
    }

    @Test
    void aMissingUnverifiedOrShortenedChainIsNotGood() {
        assertThat(List.of(
                        of(Verdict.UNVERIFIED, null, null, List.of(), ""),
                        of(Verdict.UNVERIFIED, null, NEWEST, List.of(), ""),
                        of(Verdict.INTACT, NEWEST, OLDER, List.of(), ""),
                        of(Verdict.INTACT, NEWEST, null, List.of(), "")))
                .allMatch(headline -> headline.tone().equals("over"))
                .noneMatch(headline -> headline.sentence().contains("unaltered"));
    }

    @Test
    void aBrokenSealNamesItsFirstFaults() {
        SealHeadline headline = of(Verdict.BROKEN, NEWEST, NEWEST, Collections.nCopies(50, "Event 7 was changed."), "");

        assertThat(headline.tone()).isEqualTo("bad");
        assertThat(headline.faults()).hasSize(11).startsWith("Event 7 was changed.");
    }

    @Test
    void anUnknownKeyIsNeitherGoodNorBroken() {
        SealHeadline headline = of(Verdict.UNKNOWN_KEY, NEWEST, NEWEST, List.of("Seal 2 has it."), "");

        assertThat(headline.tone()).isEqualTo("waits");
        assertThat(headline.sentence()).contains("unknown key");
        assertThat(headline.faults()).containsExactly("Seal 2 has it.");
    }

    @Test
    void warnsIfSealingFails() {
        SealHeadline headline = of(Verdict.INTACT, NEWEST, NEWEST, List.of(), "The disk is full.");

        assertThat(headline.tone()).isEqualTo("waits");
        assertThat(headline.faults()).containsExactly("The disk is full.");
    }
}
