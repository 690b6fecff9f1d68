package io.quiesce.stacks.vxvm.steps.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.cluster.Recovery;
import io.quiesce.stacks.vxvm.cluster.Recovery.Recovering;
import io.quiesce.stacks.vxvm.volumes.VolumeLog;
import io.quiesce.steps.drain.DrainRow;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryRowsTest {

    private final Locale usual = Locale.getDefault();

    @AfterEach
    void restoreTheLocale() {
        Locale.setDefault(usual);
    }

    private static DrainRow row(VolumeLog log, OptionalDouble percent, long blocks) {
        Recovering volume = new Recovering("oradg/archvol", "SYNC", log, percent, blocks);
        List<DrainRow> rows = RecoveryRows.volumeRows(new Recovery(List.of(volume), Map.of()));
        assertThat(rows).hasSize(1);
        return rows.get(0);
    }

    @Test
    void aRowNamesTheVolumeItsStateAndWhereItsProgressComesFrom() {
        assertThat(row(VolumeLog.NONE, OptionalDouble.empty(), 4096))
                .isEqualTo(new DrainRow(
                        "oradg/archvol", "recovery I/O", "SYNC, no log: full resync", "4096 blocks so far"));
    }

    @ParameterizedTest
    @CsvSource({
        "DRL, 'partial resync: dirty region log'",
        "FAST_RESYNC, 'partial resync: FastResync'",
        "DCO, 'has a DCO: may need a full resync'",
        "NONE, 'no log: full resync'"
    })
    void saysWhichLogMakesItShort(VolumeLog log, String words) {
        assertThat(row(log, OptionalDouble.empty(), 0).state()).isEqualTo("SYNC, " + words);
    }

    @Test
    void takesThePercentageWhereBothAreKnown() {
        assertThat(row(VolumeLog.NONE, OptionalDouble.of(7), 4096).left())
                .startsWith("7")
                .endsWith(" % done");
    }

    @Test
    void aTaskThatHasJustBegunIsNotWithoutProgress() {
        assertThat(row(VolumeLog.NONE, OptionalDouble.of(0), 0).left())
                .startsWith("0")
                .endsWith(" % done");
    }

    @Test
    void showsNoProgressWithoutAPercentageOrBlocks() {
        assertThat(row(VolumeLog.NONE, OptionalDouble.empty(), 0).left())
                .isEqualTo("not started, or no progress reported");
    }

    @Test
    void writesAsciiDigitsInAnArabicLocale() {
        Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));

        assertThat(row(VolumeLog.NONE, OptionalDouble.of(58.48), 0).left()).matches("58[0-9.]* % done");
    }

    @Test
    void namesTheBestSourceOfTheProgress() {
        assertThat(source(OptionalDouble.of(5), 4096)).isEqualTo("task list");
        assertThat(source(OptionalDouble.of(5), 0)).isEqualTo("task list");
        assertThat(source(OptionalDouble.empty(), 4096)).isEqualTo("recovery I/O");
        assertThat(source(OptionalDouble.empty(), 0)).isEqualTo("volume state");
    }

    private static String source(OptionalDouble percent, long blocks) {
        return new Recovering("oradg/archvol", "SYNC", VolumeLog.NONE, percent, blocks).source();
    }
}
