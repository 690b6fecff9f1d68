package io.quiesce.stacks.openvstorage.vms;

import static io.quiesce.stacks.openvstorage.vms.DomainState.PAUSED;
import static io.quiesce.stacks.openvstorage.vms.DomainState.RUNNING;
import static io.quiesce.stacks.openvstorage.vms.DomainState.SHUT_OFF;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.plan.StoppedGuests;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Copy;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Likeness;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Standing;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Verdict;
import io.quiesce.stacks.openvstorage.vms.GuestDisk.Access;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuestCopiesTest {

    private static final MachineToStart WIKI = new MachineToStart("e1", "wiki");
    private static final String DISK = "/mnt/vp1/a.raw";
    private static final List<VPool> VPOOLS =
            List.of(new VPool("vp0", "/mnt/vp0", "/vp0.json"), new VPool("vp1", "/mnt/vp1", "/vp1.json"));

    private final Map<Target, Reading<MachineListing>> listings = new HashMap<>();
    private final List<MachineToStop> recorded = new ArrayList<>();

    /** The disk is a source with an optional access, or a question mark if the disks are unknown. */
    private static VirtualMachine guest(String name, String uuid, DomainState state, String disk) {
        String[] words = disk.split(" ");
        Optional<List<GuestDisk>> disks = Optional.of(
                List.of(new GuestDisk(words[0], words.length > 1 ? Access.valueOf(words[1]) : Access.EXCLUSIVE, "")));
        return new VirtualMachine(
                name,
                Optional.ofNullable(uuid),
                state,
                false,
                false,
                false,
                disks.filter(any -> !disk.equals("?")),
                false);
    }

    private void lists(String node, VirtualMachine... guests) {
        lists(node, true, guests);
    }

    private void lists(String node, boolean hasLibvirt, VirtualMachine... guests) {
        listings.put(
                new Target("ovs", node),
                new Reading.Read<>(new MachineListing(hasLibvirt, List.of(guests), new Reading.Read<>(Set.of()))));
    }

    private GuestCopies copies() {
        return new GuestCopies(listings, recorded, VPOOLS);
    }

    private List<Standing> together(MachineToStart... guests) {
        return copies().judgeTogether(List.of(guests)).values().stream()
                .map(Verdict::standing)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    # wiki's disk             | other | uuid | state    | its disk                  | wiki  | likeness
    /mnt/vp1/a.raw            | wiki  | 1    | RUNNING  | /mnt/vp1/a.raw            | MOVED | UUID
    /mnt/vp1/a.raw            | docs  | 1    | PAUSED   | ?                         | MOVED | UUID
    /mnt/vp1/a.raw            | wiki  | 1    | SHUT_OFF | /mnt/vp1/a.raw            | FREE  |
    /mnt/vp1/a.raw            | wiki  | 2    | RUNNING  | /mnt/vp1/a.raw            | HELD  | DISK
    /mnt/vp1/a.raw            | wiki  | 2    | CRASHED  | /mnt/vp1/b.raw            | HELD  | NAME
    /mnt/vp1/a.raw            | wiki  |      | RUNNING  | ?                         | HELD  | NAME
    /mnt/vp1/a.raw            | docs  | 2    | RUNNING  | /mnt//vp1/x/../a.raw      | HELD  | DISK
    /mnt/vp1/a.raw            | docs  | 2    | RUNNING  | a                         | HELD  | DISK
    a                         | docs  | 2    | RUNNING  | a.raw                     | HELD  | DISK
    /mnt/vp1/a.raw            | docs  | 2    | RUNNING  | /mnt/vp0/a.raw            | FREE  |
    /mnt/vp10/a.raw           | docs  | 2    | RUNNING  | /mnt/vp10/a.raw           | FREE  |
    /mnt/vp1/a.raw READ_ONLY  | docs  | 2    | RUNNING  | /mnt/vp1/a.raw            | FREE  |
    /mnt/vp1/a.raw            | docs  | 2    | RUNNING  | /mnt/vp1/a.raw READ_ONLY  | FREE  |
    /mnt/vp1/a.raw SHAREABLE  | docs  | 2    | RUNNING  | /mnt/vp1/a.raw SHAREABLE  | FREE  |
    /mnt/vp1/a.raw SHAREABLE  | docs  | 2    | RUNNING  | /mnt/vp1/a.raw            | HELD  | DISK
    /mnt/vp1/a.raw            | docs  | 2    | RUNNING  | /mnt/vp1/a.raw SHAREABLE  | HELD  | DISK
    /mnt/vp1/a.raw            | docs  | 2    | RUNNING  | /mnt/vp1/a.raw BACKING    | HELD  | DISK
    /mnt/vp1/a.raw BACKING    | docs  | 2    | RUNNING  | /mnt/vp1/a.raw SHAREABLE  | HELD  | DISK
    /mnt/vp1/a.raw BACKING    | docs  | 2    | RUNNING  | /mnt/vp1/a.raw BACKING    | FREE  |
    /mnt/vp1/a.raw            | docs  | 2    | RUNNING  | ?                         | HELD  | UNKNOWN
    ?                         | docs  | 2    | RUNNING  | /mnt/vp1/b.raw            | HELD  | UNKNOWN
    ?                         | docs  | 2    | RUNNING  | /srv/b.raw                | FREE  |
    /srv/a.raw                | docs  | 2    | RUNNING  | ?                         | FREE  |
    """)
    void onlyTheUuidProvesAMoveAndANameOrAWrittenDiskHoldsTheStart(
            String own,
            String name,
            String uuid,
            DomainState state,
            String disk,
            Standing standing,
            Likeness likeness) {
        lists("e1", guest("wiki", "1", SHUT_OFF, own));
        lists("m1", guest(name, uuid, state, disk));

        Verdict verdict = copies().judge(WIKI);

        assertThat(verdict.standing()).isEqualTo(standing);
        assertThat(verdict.copy().map(Copy::likeness)).isEqualTo(Optional.ofNullable(likeness));
        assertThat(verdict.isServed()).isEqualTo(standing == Standing.MOVED);
    }

    @Test
    void twoMissingUuidsAreNotTheSame() {
        lists("e1", guest("wiki", null, SHUT_OFF, DISK));
        lists("m1", guest("wiki", null, RUNNING, DISK));

        assertThat(together(WIKI)).containsExactly(Standing.HELD);
    }

    @Test
    void theStrongestEvidenceCounts() {
        lists("e1", guest("wiki", "1", SHUT_OFF, DISK));
        lists("m1", guest("other", "2", RUNNING, "?"));
        lists("m2", guest("wiki", "1", RUNNING, DISK));

        assertThat(together(WIKI)).containsExactly(Standing.MOVED);
    }

    @Test
    void aGuestThatIsActiveOnItsOwnNodeHasNotMoved() {
        lists("e1", guest("wiki", "1", RUNNING, DISK));
        lists("m1", guest("wiki", "1", RUNNING, DISK));
        assertThat(together(WIKI)).containsExactly(Standing.RUNS);

        lists("e1", guest("wiki", "1", PAUSED, DISK));
        assertThat(together(WIKI)).containsExactly(Standing.HELD);
    }

    @ParameterizedTest
    @CsvSource({"/mnt/vp1/a.raw, REPLACED", "/mnt/vp1/b.raw, DELETED", "?, DELETED"})
    void aGuestWhoseDefinitionIsGoneIsReplacedByItsCopy(String disk, Standing standing) {
        recorded.add(MachineToStop.of("e1", guest("wiki", "1", RUNNING, DISK)));
        lists("e1");
        lists("m1", guest("docs", "2", RUNNING, disk));

        assertThat(together(WIKI)).containsExactly(standing);
    }

    @Test
    void aNodeWithoutVirshProvesNoDeletion() {
        lists("e1", false);

        assertThat(together(WIKI)).containsExactly(Standing.FREE);
    }

    @Test
    void theRecordDescribesAGuestOnlyUntilItsNodeListsIt() {
        recorded.add(MachineToStop.of("e1", guest("wiki", "1", RUNNING, DISK)));
        lists("m1", guest("docs", "2", RUNNING, DISK));
        assertThat(together(WIKI)).containsExactly(Standing.HELD);

        lists("e1", guest("wiki", "1", SHUT_OFF, "/mnt/vp1/clone.raw"));
        assertThat(together(WIKI)).containsExactly(Standing.FREE);
    }

    @ParameterizedTest
    @CsvSource({"1, /srv/top.qcow2, HELD", "9, /srv/top.qcow2, FREE", "1, /srv/flat.raw, FREE"})
    void theRecordSuppliesTheBackingFilesOfAnUnchangedGuestThatIsOff(String uuid, String top, Standing standing) {
        List<GuestDisk> chain =
                List.of(new GuestDisk("/srv/top.qcow2", Access.EXCLUSIVE, ""), new GuestDisk(DISK, Access.BACKING, ""));
        recorded.add(new MachineToStop("e1", "wiki", "running", false, Optional.of("1"), Optional.of(chain), false));
        lists("e1", guest("wiki", uuid, SHUT_OFF, top));
        lists("m1", guest("docs", "2", RUNNING, DISK));

        assertThat(together(WIKI)).containsExactly(standing);
    }

    @ParameterizedTest
    @CsvSource({"wiki, HAS_COPY", "docs, NOT_COMPARED"})
    void theRecordOfAnEarlierReleaseProvesNeitherAMoveNorOtherDisks(String running, CopyCode code) {
        String stored = "{\"node\":\"e1\",\"name\":\"wiki\",\"state\":\"running\",\"autostart\":false}";
        recorded.add(Json.read("a guest", stored, MachineToStop.class));
        lists("m1", guest(running, "1", RUNNING, DISK));

        assertThat(CopyCode.find("ovs", copies(), List.of(WIKI)))
                .allMatch(finding -> !finding.countsOnBattery())
                .map(Finding::code)
                .containsExactly(code.id());
    }

    @Test
    void theStateDoesNotAdviseToStartAGuestWhoseCopyRuns() {
        lists("e1", guest("wiki", "1", SHUT_OFF, DISK));
        lists("m1", guest("wiki", "2", RUNNING, DISK));

        CheckResult state = StoppedGuests.check("ovs", List.of(WIKI), copies(), Map.of(), new Remedy("restart", null));

        assertThat(state.advice()).startsWith("Start no guest");
    }

    @Test
    void ofTwoDefinitionsWithOneUuidOnlyTheFirstStarts() {
        lists("e1", guest("wiki", "1", SHUT_OFF, DISK));
        lists("m1", guest("wiki", "1", SHUT_OFF, DISK));

        assertThat(together(new MachineToStart("m1", "wiki"), WIKI)).containsExactly(Standing.FREE, Standing.MOVED);
    }

    @Test
    void copiesThatAreBothToStartAreBothHeldUntilOneIsDeleted() {
        MachineToStart docs = new MachineToStart("m1", "docs");
        recorded.add(MachineToStop.of("e1", guest("wiki", "1", RUNNING, DISK)));
        lists("m1", guest("docs", "2", SHUT_OFF, DISK));
        assertThat(together(WIKI, docs)).containsExactly(Standing.HELD, Standing.HELD);
        assertThat(copies().judgeTogether(List.of(WIKI, docs)).get(WIKI).copy())
                .contains(new Copy(WIKI, docs, Likeness.DISK, DISK, false));

        lists("e1");
        assertThat(together(WIKI, docs)).containsExactly(Standing.REPLACED, Standing.FREE);
    }

    @Test
    void namesEachPairThatRunsTwiceOnce() {
        lists("e1", guest("wiki", "1", RUNNING, DISK), guest("spare", "3", SHUT_OFF, DISK));
        lists("m1", guest("docs", "2", PAUSED, DISK), guest("mail", "4", RUNNING, "/mnt/vp1/mail.raw"));

        assertThat(copies().findRunningTwice())
                .containsExactly(new Copy(WIKI, new MachineToStart("m1", "docs"), Likeness.DISK, DISK, true));
    }

    @Test
    void theBackingFilesOfARunningGuestAreThoseThatItsNodeLists() {
        List<GuestDisk> chain =
                List.of(new GuestDisk("/srv/top.qcow2", Access.EXCLUSIVE, ""), new GuestDisk(DISK, Access.BACKING, ""));
        recorded.add(new MachineToStop("e1", "wiki", "running", false, Optional.of("1"), Optional.of(chain), false));
        lists("e1", guest("wiki", "1", RUNNING, "/srv/top.qcow2"));
        lists("m1", guest("docs", "2", RUNNING, DISK));

        assertThat(copies().findRunningTwice()).isEmpty();
    }

    @Test
    void aBootStartsASecondCopyOfAGuestWithAutostartThatRunsElsewhere() {
        recorded.add(new MachineToStop("e1", "wiki", "running", true, Optional.of("1"), Optional.of(List.of()), false));
        lists("m1", guest("docs", "1", RUNNING, DISK));

        assertThat(copies().findAtBoot(recorded))
                .containsExactly(new Copy(WIKI, new MachineToStart("m1", "docs"), Likeness.UUID, "", true));
    }

    @Test
    void aGuestOfOpenStackIsLeftToIt() {
        lists(
                "e1",
                new VirtualMachine(
                        "wiki", Optional.of("1"), SHUT_OFF, false, false, false, Optional.of(List.of()), true));

        assertThat(together(WIKI)).containsExactly(Standing.LEFT_TO_OPENSTACK);
    }

    @Test
    void aVPoolIsTheSameOverNfs() {
        assertThat(new GuestDisk(DISK, Access.EXCLUSIVE, "10.0.0.2").sharedNames(VPOOLS))
                .containsExactly(DISK);
    }

    @ParameterizedTest
    @CsvSource({"/mnt/vp1/a.raw, '', true", "/srv/a.raw, '', false", "images/a.raw, pool, true"})
    void aVolumeOfAnUnknownStoragePoolMayLieOnAnyVPool(String source, String server, boolean mayLie) {
        assertThat(new GuestDisk(source, Access.EXCLUSIVE, server).mayLieOn(VPOOLS.get(1)))
                .isEqualTo(mayLie);
    }
}
