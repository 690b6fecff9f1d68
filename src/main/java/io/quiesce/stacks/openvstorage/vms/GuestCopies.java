package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.vms.GuestDisk.Access;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a guest would run twice. Only the same UUID proves that a guest has moved. Any other guest that has its
 * name, or with which it would corrupt a shared disk, is a copy. A guest counts as running unless it is shut off. Pure.
 *
 * <p>It sees only the nodes that have listed their guests. Before a start, the caller must prove that the others are off.
 */
public final class GuestCopies {

    /** What two guests have in common, the strongest evidence first. */
    public enum Likeness {
        UUID,
        DISK,
        NAME,
        /** The disks of one could not be read, and the other may use a shared one. */
        UNKNOWN
    }

    /**
     * Another guest that is, or may be, the same as {@code guest}.
     *
     * @param disk the source of the disk that both use; empty for any other likeness
     * @param isActive false if the other guest is only about to be started
     */
    public record Copy(MachineToStart guest, MachineToStart other, Likeness likeness, String disk, boolean isActive) {

        public boolean isCertain() {
            return likeness != Likeness.UNKNOWN;
        }

        /** Whether the two have more in common than a name. */
        public boolean isSameGuest() {
            return likeness == Likeness.UUID || likeness == Likeness.DISK;
        }

        /** Describes the other guest, such as {@code wiki01 runs on os-m1 with the same name}. */
        public String phrase() {
            String shared = switch (likeness) {
                case UUID -> " with the same UUID";
                case DISK -> " with the same disk " + disk;
                case NAME -> " with the same name";
                case UNKNOWN -> ", and the disks of the two could not be compared";
            };
            return "%s %s on %s%s".formatted(other.name(), isActive ? "runs" : "is to start", other.node(), shared);
        }
    }

    /** Where a guest stands that should run. */
    public enum Standing {
        /** It runs on its node. */
        RUNS,
        /** OpenStack manages it, and stops it by force if anybody else starts it. */
        LEFT_TO_OPENSTACK,
        /** Its UUID is on another node. */
        MOVED,
        /** Its node no longer has it, and a copy runs in its place. */
        REPLACED,
        /** Its node no longer has it, and no copy is known. */
        DELETED,
        /** It has a copy, or may have one, so a person must decide. */
        HELD,
        /** It is not known to run, and has no copy. */
        FREE
    }

    /** @param copy the best evidence of a second copy */
    public record Verdict(Standing standing, Optional<Copy> copy) {

        /** Whether the guest runs, or another node or OpenStack has taken it over. */
        public boolean isServed() {
            return EnumSet.of(Standing.RUNS, Standing.LEFT_TO_OPENSTACK, Standing.MOVED, Standing.REPLACED)
                    .contains(standing);
        }
    }

    private final Map<MachineToStart, MachineToStop> definitions = new LinkedHashMap<>();
    private final Map<MachineToStart, VirtualMachine> listed = new LinkedHashMap<>();
    private final Set<MachineToStart> active = new LinkedHashSet<>();
    private final Set<String> listedNodes;

    /** The shared disks that each guest writes to or builds on, by their shared names. */
    private final Map<MachineToStart, Map<String, GuestDisk>> written = new LinkedHashMap<>();

    /** @param recorded describes the guests that no node lists, such as those of a node that is off */
    public GuestCopies(
            Map<Target, Reading<MachineListing>> listings, List<MachineToStop> recorded, List<VPool> vpools) {
        Map<String, List<VirtualMachine>> byNode = new TreeMap<>();
        NodeReadings.answers(listings).forEach((node, listing) -> {
            if (listing.libvirt()) {
                byNode.put(node.node(), listing.machines());
            }
        });
        recorded.forEach(guest -> definitions.put(guest.toStart(), guest));
        byNode.forEach((node, machines) -> machines.forEach(machine -> add(MachineToStop.of(node, machine), machine)));
        definitions.keySet().forEach(guest -> written.put(guest, findWritten(guest, vpools)));
        listedNodes = byNode.keySet();
    }

    private void add(MachineToStop guest, VirtualMachine machine) {
        // libvirt lists the backing files of a guest only while it runs
        if (!machine.stopped()
                || !withoutBases(disksOf(guest.toStart())).equals(guest.disks())
                || !uuidOf(guest.toStart()).equals(guest.uuid())) {
            definitions.put(guest.toStart(), guest);
        }
        listed.put(guest.toStart(), machine);
        if (!machine.stopped()) {
            active.add(guest.toStart());
        }
    }

    private static Optional<List<GuestDisk>> withoutBases(Optional<List<GuestDisk>> disks) {
        return disks.map(all ->
                all.stream().filter(disk -> disk.access() != Access.BACKING).toList());
    }

    /** Judges a guest by those that run. */
    public Verdict judge(MachineToStart guest) {
        return judge(guest, active);
    }

    /**
     * Judges guests that are to start together. Of those with one UUID, the first may start. Those that are copies of
     * each other are all held, since only a person knows which is the right one.
     */
    public Map<MachineToStart, Verdict> judgeTogether(List<MachineToStart> guests) {
        List<MachineToStart> rivals = new ArrayList<>(active);
        for (MachineToStart guest : guests) {
            if (!isDeleted(guest) && !judge(guest, rivals).isServed()) {
                rivals.add(guest);
            }
        }
        Map<MachineToStart, Verdict> verdicts = new LinkedHashMap<>();
        guests.forEach(guest -> verdicts.put(guest, judge(guest, rivals)));
        return verdicts;
    }

    /** Returns the running copies of those of these guests that libvirt starts when their node boots. */
    public List<Copy> findAtBoot(List<MachineToStop> guests) {
        return guests.stream()
                .filter(MachineToStop::autostart)
                .flatMap(guest -> judge(guest.toStart()).copy().stream())
                .filter(Copy::isCertain)
                .toList();
    }

    /** Returns each pair of running guests that are, or may be, copies of each other. */
    public List<Copy> findRunningTwice() {
        List<MachineToStart> earlier = new ArrayList<>();
        List<Copy> copies = new ArrayList<>();
        for (MachineToStart guest : active) {
            earlier.forEach(first -> compare(first, guest).ifPresent(copies::add));
            earlier.add(guest);
        }
        return copies;
    }

    private Verdict judge(MachineToStart guest, Collection<MachineToStart> rivals) {
        Optional<Copy> copy = rivals.stream()
                .filter(other -> !other.equals(guest))
                .flatMap(other -> compare(guest, other).stream())
                .min(Comparator.comparing(Copy::likeness));
        return new Verdict(standing(guest, copy), copy);
    }

    private Standing standing(MachineToStart guest, Optional<Copy> copy) {
        VirtualMachine own = listed.get(guest);
        if (own != null && own.state().runs()) {
            return Standing.RUNS;
        }
        if (own != null && own.openStack()) {
            return Standing.LEFT_TO_OPENSTACK;
        }
        if (isDeleted(guest)) {
            return copy.filter(Copy::isCertain).isPresent() ? Standing.REPLACED : Standing.DELETED;
        }
        if (copy.isEmpty()) {
            return Standing.FREE;
        }
        return copy.get().likeness() == Likeness.UUID && !active.contains(guest) ? Standing.MOVED : Standing.HELD;
    }

    private boolean isDeleted(MachineToStart guest) {
        return listedNodes.contains(guest.node()) && !listed.containsKey(guest);
    }

    private Optional<Copy> compare(MachineToStart guest, MachineToStart other) {
        Optional<String> uuid = uuidOf(guest);
        if (uuid.isPresent() && uuid.equals(uuidOf(other))) {
            return copy(guest, other, Likeness.UUID, "");
        }
        Map<String, GuestDisk> theirs = writtenBy(other);
        Optional<GuestDisk> disk = writtenBy(guest).entrySet().stream()
                .filter(own -> clash(own.getValue(), theirs.get(own.getKey())))
                .map(Map.Entry::getValue)
                .findFirst();
        if (disk.isPresent()) {
            return copy(guest, other, Likeness.DISK, disk.get().label());
        }
        if (guest.name().equals(other.name())) {
            return copy(guest, other, Likeness.NAME, "");
        }
        boolean isUnread = disksOf(guest).isEmpty() || disksOf(other).isEmpty();
        return isUnread && mayWrite(guest) && mayWrite(other)
                ? copy(guest, other, Likeness.UNKNOWN, "")
                : Optional.empty();
    }

    private Optional<Copy> copy(MachineToStart guest, MachineToStart other, Likeness likeness, String disk) {
        return Optional.of(new Copy(guest, other, likeness, disk, active.contains(other)));
    }

    private static boolean clash(GuestDisk own, @Nullable GuestDisk theirs) {
        return theirs != null && own.clashesWith(theirs);
    }

    private boolean mayWrite(MachineToStart guest) {
        return disksOf(guest).isEmpty() || !writtenBy(guest).isEmpty();
    }

    private Map<String, GuestDisk> writtenBy(MachineToStart guest) {
        return written.getOrDefault(guest, Map.of());
    }

    private Map<String, GuestDisk> findWritten(MachineToStart guest, List<VPool> vpools) {
        Map<String, GuestDisk> byName = new LinkedHashMap<>();
        disksOf(guest).orElse(List.of()).stream()
                .filter(disk -> disk.access() != Access.READ_ONLY)
                .sorted(Comparator.comparing(GuestDisk::access))
                .forEach(disk -> disk.sharedNames(vpools).forEach(name -> byName.putIfAbsent(name, disk)));
        return byName;
    }

    private Optional<List<GuestDisk>> disksOf(MachineToStart guest) {
        return Optional.ofNullable(definitions.get(guest)).flatMap(MachineToStop::disks);
    }

    private Optional<String> uuidOf(MachineToStart guest) {
        return Optional.ofNullable(definitions.get(guest)).flatMap(MachineToStop::uuid);
    }
}
