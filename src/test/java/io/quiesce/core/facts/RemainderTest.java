package io.quiesce.core.facts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RemainderTest {

    private static final Instant BEGUN = Instant.parse("2026-03-14T03:00:00Z");
    private static final long MIB = 1024 * 1024;

    private static RemainingCount look(int second, long left) {
        return new RemainingCount(BEGUN.plusSeconds(second), left);
    }

    private static RemainingItem disk(@Nullable String disk, @Nullable Long bytes) {
        return new RemainingItem("vpool1/5e1c3f0a", disk, null, bytes);
    }

    private static RemainingItem program(String name, String disk) {
        return new RemainingItem(name, disk, "program", null);
    }

    private static String sentence(
            String unit, long total, int now, List<RemainingCount> looks, RemainingItem... things) {
        return new Remainder(unit, total, looks, List.of(things)).sentence(BEGUN.plusSeconds(now));
    }

    /** The author of a runbook chooses the unit freely. */
    @Test
    void keepsAUnitThatHasNoPlural() {
        assertThat(sentence("GiB", 5, 0, List.of(look(0, 5)))).isEqualTo("5 GiB left");
    }

    @Test
    void namesOneItemInTheSingular() {
        assertThat(sentence("processes", 1, 0, List.of(look(0, 1)))).isEqualTo("1 process left");
    }

    @Test
    void saysHowMuchIsLeftOfWhatHowLargeItIsAndWhenTheLastOneFinished() {
        assertThat(sentence(
                        "volumes",
                        5,
                        98,
                        List.of(look(0, 5), look(40, 2), look(90, 2)),
                        disk("data.raw of web01", 500 * MIB),
                        disk("root.raw of web01", 200 * MIB)))
                .isEqualTo("2 of 5 volumes left, data.raw of web01 and root.raw of web01, up to 700 MiB;"
                        + " the last one finished 58 s ago");
    }

    @Test
    void namesAFewAndCountsTheOthersAndThoseThatNobodyCanName() {
        RemainingItem[] many = IntStream.range(0, 5)
                .mapToObj(no -> new RemainingItem("vm" + no, null, null, null))
                .toArray(RemainingItem[]::new);

        assertThat(sentence("virtual machines", 9, 0, List.of(look(0, 5)), many))
                .isEqualTo("5 of 9 virtual machines left, vm0, vm1, vm2 and 2 more");
        assertThat(sentence("volumes", 3, 0, List.of(look(0, 2)), disk("a.raw of a", null), disk("", null)))
                .isEqualTo("2 of 3 volumes left, a.raw of a and 1 more");
        assertThat(sentence("volumes", 3, 0, List.of(look(0, 1)), disk("", null)))
                .isEqualTo("1 of 3 volumes left");
    }

    @Test
    void saysOfHowManyTheStorageTellsTheSize() {
        assertThat(sentence("volumes", 2, 0, List.of(look(0, 2)), disk("", 80 * MIB), disk("", null)))
                .isEqualTo("2 volumes left, up to 80 MiB in 1 of them");
    }

    @Test
    void saysForHowLongNoneHasFinishedAndNotInTheFirstMinute() {
        List<RemainingCount> looks = List.of(look(0, 1), look(30, 1));

        assertThat(sentence("volumes", 1, 59, looks)).isEqualTo("1 volume left");
        assertThat(sentence("volumes", 1, 720, looks)).isEqualTo("1 volume left; none has finished in 12 min");
    }

    @Test
    void saysJustNowIfNoTimeHasPassedSinceAnItemFinished() {
        List<RemainingCount> looks = List.of(look(0, 2), look(30, 1));

        assertThat(sentence("volumes", 2, 30, looks)).isEqualTo("1 of 2 volumes left; the last one finished just now");
        assertThat(sentence("volumes", 2, 20, looks)).endsWith("finished just now");
        assertThat(sentence("volumes", 2, 31, looks)).endsWith("finished 1 s ago");
    }

    @Test
    void aRisingCountDoesNotHideThatAnItemFinishedLater() {
        assertThat(sentence("volumes", 4, 100, List.of(look(0, 3), look(10, 4), look(40, 3))))
                .isEqualTo("3 of 4 volumes left; the last one finished 60 s ago");
    }

    @Test
    void saysWhoStillUsesADiskAndCountsEachOnce() {
        List<RemainingCount> one = List.of(look(0, 1));

        assertThat(sentence("holders", 1, 0, one, program("pid 42 (rman, user oracle)", "oradg/oravol")))
                .isEqualTo("1 program still uses oradg/oravol");
        assertThat(sentence(
                        "holders",
                        3,
                        720,
                        List.of(look(0, 3), look(60, 3)),
                        program("pid 42 (rman, user oracle)", "oradg/archvol"),
                        program("pid 42 (rman, user oracle)", "oradg/oravol"),
                        new RemainingItem("/weblogs", "webdg/logvol", "NFS export", null)))
                .isEqualTo("1 NFS export and 1 program still use oradg/archvol, oradg/oravol, webdg/logvol;"
                        + " none has let go in 12 min");
    }

    @Test
    void countsHoldersBeyondTheStoredRows() {
        assertThat(sentence("holders", 250, 0, List.of(look(0, 250)), program("pid 42 (dd, user root)", "dg/vol")))
                .isEqualTo("250 holders left, dg/vol and 249 more");
    }
}
