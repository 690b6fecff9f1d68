package io.quiesce.stacks.vxvm.volumes;

import static io.quiesce.stacks.vxvm.cluster.Fixtures.assertUnreadable;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The listings have the layouts that the vendor's guides show, with made-up names. */
class PlexRecordsTest {

    private static final String VOLUME = "v  orders - ENABLED ACTIVE 4096 SELECT - fsgen\n";

    private static final String LAYERED = """
            dm d1 sdb auto 65536 8192 -
            dm d2 amber_sdb auto 65536 8192 REMOTE
            v  orders       fsgen      ENABLED  ACTIVE  4096  SELECT  orders-03
            pl orders-03    orders     ENABLED  ACTIVE  4096  STRIPE  1/128  RW
            sv orders-S01   orders-03  orders-L01 1     4096  0/0     2/2    ENA
            """;

    private static Layout read(String text) {
        return PlexRecords.read("dg", text.lines().toList());
    }

    @Test
    void aSubdiskBelongsToThePlexAboveItEvenIfThatNameIsCut() {
        Layout layout = read("""
                Disk group: dg
                PL  NAME     VOLUME   KSTATE  STATE     LENGTH  LAYOUT   NCOL/WID MODE
                dm  tank12   c1t1d0   sliced  559       1044400 -

                v  orders    fsgen    ENABLED ACTIVE    20480   SELECT   -
                pl orders-01 orders   ENABLED ACTIVE    20480   CONCAT   -        RW
                sd tank12-02 orders-0 tank12  2288      20480   0           c1t1d0  ENA
                """);

        Plex plex = new Plex("dg/orders-01", "ENABLED", "ACTIVE", "RW", Set.of("dg/tank12"));
        assertThat(layout.plexes().get("dg/orders")).containsExactly(plex);
        assertThat(layout.holds(plex)).isTrue();
        assertThat(layout.stalePlexes()).isEmpty();
        assertThat(layout.currentMirrors()).as("a single plex is no mirror").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "DISABLED NODEVICE, RW",
        "DETACHED IOFAIL, RW",
        "ENABLED STALE, WO",
        "ENABLED TEMPRM, WO",
        "ENABLED ACTIVE, WO",
        "DETACHED ACTIVE, RW",
        "DISABLED RECOVER, RW",
        "ENABLED ACTIVE(SPARSE), RW"
    })
    void aPlexIsNotCurrentIfItIs(String states, String mode) {
        Layout layout = read(VOLUME + "pl orders-01 orders %s 4096 CONCAT - %s".formatted(states, mode));

        assertThat(layout.stalePlexes()).extracting(Plex::key).containsExactly("dg/orders-01");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ENABLED ACTIVE LOGONLY",
                "ENABLED LOG 1440",
                "DISABLED BADLOG 1440",
                "ENABLED SNAPDONE 4096",
                "DISABLED DCOSNP 144"
            })
    void logsAndSnapshotsAreNoMirrors(String columns) {
        assertThat(read(VOLUME + "pl orders-03 orders " + columns + " CONCAT - RW")
                        .plexes()
                        .get("dg/orders"))
                .isEmpty();
    }

    @Test
    void stoppedVolumesAndLoosePlexesAreLeftOut() {
        Layout layout = read("""
                pl spare-01 - DISABLED - 4096 CONCAT - RW
                v  old - DISABLED CLEAN 4096 SELECT - fsgen
                pl old-01 old DISABLED CLEAN 4096 CONCAT - RW
                """);

        assertThat(layout.plexes()).isEmpty();
    }

    @Test
    void onlyADiskThatTheNodeReachesItselfIsLocal() {
        Layout layout = read("""
                dm d1 sdb auto 65536 8192 NOHOTUSE
                dm d2 amber_sdb auto 65536 8192 REMOTE
                dm d3 - - - - NODEVICE
                dm d4 sdd auto 65536 8192 LFAILED
                dm d5 amber_sde auto 65536 8192 NETWORKED
                dm d6 amber_sdf auto 65536 8192 NOHOTUSE,REMOTE
                """);

        assertThat(layout.localDisks()).containsExactly("dg/d1");
    }

    @Test
    void theMirrorsOfALayeredVolumeAreThoseOfItsSubvolumes() {
        Layout layout = read(LAYERED + """
                v  orders-L01   fsgen      ENABLED  ACTIVE  4096  SELECT  -
                pl orders-P01   orders-L01 ENABLED  ACTIVE  4096  CONCAT  -   RW
                sd d1-02        orders-P01 d1       0       4096  0       sdb ENA
                pl orders-P02   orders-L01 ENABLED  ACTIVE  4096  CONCAT  -   RW
                sd d2-02        orders-P02 d2       0       4096  0       amber_sdb ENA
                """);

        assertThat(layout.currentMirrors()).containsExactly("dg/orders-P01", "dg/orders-P02");
        assertThat(layout.plexes().get("dg/orders")).allMatch(layout::holds);
        assertThat(layout.plexes().get("dg/orders-L01")).map(layout::holds).containsExactly(true, false);
    }

    @Test
    void aSubvolumeThatIsNotListedMayLieOnAnyDisk() {
        assertThat(read(LAYERED).plexes().get("dg/orders").get(0).disks()).containsOnly("dg/d1", "dg/d2");
    }

    @Test
    void aPlexIsCurrentOnlyIfEveryNodeSaysSo() {
        Layout good = read(VOLUME + "pl orders-01 orders ENABLED ACTIVE 4096 CONCAT - RW");
        Layout bad = read(VOLUME + "pl orders-01 orders DETACHED IOFAIL 4096 CONCAT - RW");

        assertThat(Layout.merged(List.of(good, bad)).stalePlexes()).hasSize(1);
        assertThat(Layout.merged(List.of(bad, good)).stalePlexes()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pl orders-01 orders ENABLED ACT",
                "pl orders-01 orders ON ACTIVE 4096 CONCAT - RW",
                "dm d1 sdb auto 65536 8192",
                "pl orders-01 orders ENABLED ACTIVE 4096 CONCAT - RW\nsd d1-01 orders-01"
            })
    void refusesARecordThatIsCutOrUnknown(String record) {
        assertUnreadable(() -> read(VOLUME + record));
    }

    @ParameterizedTest
    @CsvSource({"d1, ENABLED ACTIVE, 0", "d2, ENABLED ACTIVE, 1", "d2, DISABLED NODEVICE, 0"})
    void aVolumeIsReachedThroughOthersIfACurrentPlexIsOnARemoteDisk(String disk, String states, int volumes) {
        Layout layout = read("""
                dm d1 sdb auto 65536 8192 -
                dm d2 amber_sdb auto 65536 8192 REMOTE
                %s\
                pl orders-01 orders %s 4096 CONCAT - RW
                sd %3$s-01 orders-01 %3$s 0 4096 0 sdb ENA
                """.formatted(VOLUME, states, disk));

        assertThat(layout.volumesThroughOthers()).hasSize(volumes);
    }
}
