package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.vxvm.volumes.MountTable;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reads on one node which shared volumes are open and who holds them: volume by volume, mount table, exports,
 * processes, swap, loop devices. One command.
 */
@Sends(value = "fsclustadm -v showprimary", source = "Veritas InfoScale 7, fsclustadm(1M)")
@Sends(value = "lsof -w -S 2 -F pcLn", source = "lsof 4.95, lsof(8)", seen = "4.95")
@Sends(value = "losetup -a", source = "util-linux 2.38, losetup(8)", seen = "2.38")
public final class OpenVolumes {

    /** Adds the block and raw devices of a group's open volumes to the arguments of lsof. */
    private static final String OPEN_DEVICES = """
            for v in $(printf '%s\\n' "$out" | awk '$1 == "Volume:" {v = $2} $1 == "flags:" && $2 == "open" {print v}'); do
              set -- "$@" "/dev/vx/dsk/$g/$v" "/dev/vx/rdsk/$g/$v"
            done
            """;

    /**
     * Loops over the mount points of a group's volumes. Each is used as a printf format, which decodes the kernel's
     * octal escapes. Percent signs are therefore doubled first.
     */
    private static final String EACH_MOUNT = """
            for e in $(printf '%s\\n' "$table" | awk -v g="$g" \\
                'index($0, " /dev/vx/dsk/" g "/") {gsub(/%/, "%%", $5); print $5}'); do
              p=$(printf "$e."); p=${p%.}
              set -- "$@" "$p"
              section point printf '%s\\n' "$e"
            """;

    /** Oracle Disk Manager opens database files in the kernel. For its users, lsof shows only the driver's device. */
    private static final String ODM_DEVICES = """
            if [ "$rc" = 0 ]; then
              for f in $out; do set -- "$@" "/dev/odm/$f"; done
            fi
            """;

    private static final String IF_ANYTHING_IS_OPEN = "if [ $# -gt 0 ]; then\n";

    private final Probes probes;

    public OpenVolumes(CommandRunner runner) {
        this.probes = new Probes(runner)
                .add("nodestate", "vxclustadm -v nodestate")
                .add("mode", "vxdctl -c mode")
                .addSideProbe("exports", "cat /var/lib/nfs/etab")
                .addSideProbe("swaps", "cat /proc/swaps")
                .addSideProbe("loops", "losetup -a")
                .add("mounts", "cat " + MountTable.FILE)
                .shell("table=$out\nset --\n")
                .eachGroup()
                .add("records", "vxprint -g \"$g\" -ht")
                .add("volumes", "vxprint -g \"$g\" -lv")
                .shell(OPEN_DEVICES)
                .shell(EACH_MOUNT)
                .addSideProbe("primary", "fsclustadm -v showprimary \"$p\"")
                .endEach()
                .endEach()
                .shell(IF_ANYTHING_IS_OPEN)
                .add("odm", "ls /dev/odm")
                .shell(ODM_DEVICES)
                .lsof()
                .shell("fi\n");
    }

    /**
     * Probes a node. If any disk group, volume or the mount table is unreadable, the result is "not read", never
     * "closed". The result can be "nothing is open" in two cases only. Either the node reports that it is out, or
     * vxconfigd is enabled and lists at least one shared group, with every volume read.
     *
     * @param isPrivate asked about each disabled disk group; the volumes of a private one need not be read
     * @throws io.quiesce.core.command.UnreadableOutputException if an answer has a form that is not known
     */
    public Reading<VolumeUsage> read(Target target, Predicate<String> isPrivate) {
        CommandResult result = probes.send(target, "open-volumes", "List the open volumes and their holders");
        return Reading.of(result, exited -> {
            Sections sections = Probes.withEmptyGroups(Sections.read(OpenAnswers.WHAT, exited));
            List<String> failures = probes.failures(sections, Set.of("nodestate", "mode"), Set.of("mounts"));
            return Probes.readUnless(failures, exited, () -> new OpenAnswers(probes, sections, isPrivate).read(exited));
        });
    }
}
