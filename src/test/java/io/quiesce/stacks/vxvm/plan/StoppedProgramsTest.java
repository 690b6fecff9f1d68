package io.quiesce.stacks.vxvm.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.vcs.SampleGroup;
import io.quiesce.stacks.vxvm.vcs.SampleVcs;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.HolderKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The run stops the group db on the system a. */
class StoppedProgramsTest {

    private static final Holder DATABASE = process("ora_dbw0", "oracle");
    private static final Holder LISTENER = process("tnslsnr", "grid");
    private static final Holder BACKUP = process("bpbkar", "root");
    private static final Holder BY_ODM = new Holder(HolderKind.PROCESS, DATABASE.name() + " by Oracle Disk Manager");
    private static final Holder EXPORT = new Holder(HolderKind.NFS_EXPORT, "/db/public");
    private static final Holder OTHER_EXPORT = new Holder(HolderKind.NFS_EXPORT, "/db/own");
    private static final ResourceClaims CLAIMS = new ResourceClaims(
            Map.of("db_ora", Set.of("oracle", "ora_"), "db_lsnr", Set.of("tnslsnr"), "web_app", Set.of("httpd")),
            Map.of("share", Set.of("/db/public"), "second_share", Set.of("/db/more")));

    private final SampleVcs vcs = new SampleVcs();
    private final SampleGroup db = vcs.database("db").on("a");

    private static Holder process(String program, String user) {
        return new Holder(HolderKind.PROCESS, "pid 7 (%s, user %s)".formatted(program, user));
    }

    private StoppedPrograms stopped(String... applications) {
        return StoppedPrograms.of(vcs.build(), "a", List.of("db"), List.of(applications), CLAIMS);
    }

    private boolean isForeign(Holder holder) {
        return stopped().isForeign(holder, List.of(DATABASE, LISTENER, holder));
    }

    @Test
    void containsTheProgramsOfTheGroupsAndTheApplications() {
        StoppedPrograms stopped = stopped("collector");

        assertThat(List.of(DATABASE, LISTENER, process("collectord", "app"))).allMatch(stopped::contains);
        assertThat(stopped.contains(BACKUP)).isFalse();
    }

    @Test
    void doesNotContainTheProgramsOfAnotherGroup() {
        vcs.application("web").on("a");

        assertThat(stopped().contains(process("httpd", "www"))).isFalse();
    }

    @Test
    void doesNotContainAProgramThatRunsOnlyElsewhere() {
        db.on("b");

        assertThat(stopped().contains(DATABASE)).isFalse();
    }

    @Test
    void aNameNeedsThreeLetters() {
        assertThat(StoppedPrograms.ofApplications(List.of("bp")).contains(BACKUP))
                .isFalse();
        assertThat(StoppedPrograms.ofApplications(List.of("bpb")).contains(BACKUP))
                .isTrue();
    }

    @Test
    void onlyTheStartOfAProgramsNameCounts() {
        assertThat(List.of(
                        process("myoracle", "root"), process("tar", "oracle"), new Holder(HolderKind.LOOP, "oracle")))
                .noneMatch(stopped()::contains);
    }

    @Test
    void aBackupIsForeignOnceEveryProgramIsRecognised() {
        assertThat(isForeign(BACKUP)).isTrue();
        assertThat(isForeign(DATABASE)).isFalse();
    }

    @Test
    void noProcessIsForeignWhileAProgramIsNotAmongTheHolders() {
        assertThat(stopped().isForeign(BACKUP, List.of(DATABASE, BACKUP))).isFalse();
    }

    @Test
    void noProcessIsForeignIfAResourceNamesNoProgram() {
        db.resource("script", "Application").on("a");

        assertThat(isForeign(BACKUP)).isFalse();
    }

    @Test
    void noProcessIsForeignWhileAnApplicationIsNotRecognised() {
        assertThat(stopped("collector").isForeign(BACKUP, List.of(DATABASE, LISTENER, BACKUP)))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"IP", "IPMultiNIC", "Share", "DNS", "FileOnOff", "NotifierMngr", "NIC", "CVMVolDg"})
    void aResourceWithoutAProcessRaisesNoDoubt(String type) {
        db.resource("more", type).on("a");

        assertThat(isForeign(BACKUP)).isTrue();
    }

    @Test
    void aProcessOfTheDatabasesUserMayBeItsChild() {
        assertThat(isForeign(process("rman", "oracle"))).isFalse();
        assertThat(isForeign(process("rman", "oracle2"))).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void everyHolderIsForeignIfNothingIsStopped(HolderKind kind) {
        Holder holder = new Holder(kind, "any");

        assertThat(StoppedPrograms.ofApplications(List.of()).isForeign(holder, List.of(holder)))
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"MOUNT", "SUBMOUNT", "CHECKPOINT", "SWAP", "LOOP"})
    void whatNoProgramCanOwnIsAlwaysForeign(HolderKind kind) {
        assertThat(stopped().isForeign(new Holder(kind, "any"), List.of())).isTrue();
    }

    @Test
    void anUnknownOpenerMayBeAProgram() {
        assertThat(isForeign(new Holder(HolderKind.UNKNOWN, "nobody was found")))
                .isFalse();
    }

    @Test
    void aProcessWithOracleDiskManagerBelongsToTheOnlyDatabase() {
        vcs.database("other").on("b");
        vcs.application("web").on("a");

        assertThat(stopped().contains(BY_ODM)).isTrue();
        assertThat(isForeign(BY_ODM)).isFalse();
    }

    @Test
    void aProcessWithOracleDiskManagerIsForeignIfAnotherDatabaseStays() {
        vcs.database("other").on("a");

        assertThat(stopped().contains(BY_ODM)).isFalse();
        assertThat(isForeign(BY_ODM)).isTrue();
    }

    @Test
    void anotherDatabaseChangesNothingForOrdinaryFiles() {
        vcs.database("other").on("a");

        assertThat(stopped().contains(DATABASE)).isTrue();
        assertThat(isForeign(process("rman", "oracle"))).isFalse();
    }

    @Test
    void anUnrecognisedProcessWithOracleDiskManagerIsNotForeignByThatAlone() {
        assertThat(isForeign(new Holder(HolderKind.PROCESS, "pid 8 (asm_dbw0, user oracle) by Oracle Disk Manager")))
                .isFalse();
    }

    @Test
    void containsJustTheExportsOfItsShareResources() {
        db.resource("share", "Share").resource("second_share", "Share").on("a");

        assertThat(stopped().contains(EXPORT)).isTrue();
        assertThat(isForeign(EXPORT)).isFalse();
        assertThat(stopped().contains(OTHER_EXPORT)).isFalse();
        assertThat(isForeign(OTHER_EXPORT)).isTrue();
    }

    @Test
    void anExportOfAGroupThatStaysIsForeign() {
        vcs.group("nfs").resource("share", "Share").on("a");

        assertThat(isForeign(EXPORT)).isTrue();
    }

    @Test
    void noExportIsForeignIfAShareDoesNotTellItsPath() {
        db.resource("silent_share", "Share").on("a");

        assertThat(stopped().contains(OTHER_EXPORT)).isFalse();
        assertThat(isForeign(OTHER_EXPORT)).isFalse();
    }
}
