package io.quiesce.stacks.openvstorage.vms;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Standing;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes list a guest each, in a real shell. The XML has the form in which virsh 9.0 prints it. */
class SharedDisksTest {

    @Test
    void aStoredDiskWithoutAServerIsLocal() {
        GuestDisk disk =
                Json.read("a disk", "{\"source\": \"/srv/db.raw\", \"access\": \"EXCLUSIVE\"}", GuestDisk.class);

        assertThat(disk.server()).isEmpty();
    }

    private static final List<VPool> VPOOLS =
            List.of(new VPool("vp1", "/mnt/vp1", "/1.json"), new VPool("vp2", "/mnt/vp2", "/2.json"));
    private static final String VIRSH = """
            case $3 in
              list) cat /name ;;
              dominfo) printf 'Name: %s\\nState: %s\\n' "$4" "$(cat /state)" ;;
              dumpxml) cat /xml ;;
              pool-dumpxml) printf "<pool type='dir'>\\n  <name>%s</name>\\n  <target>\\n    <path>%s</path>\\n" "$4" "$(cat "/pools/$4")" ;;
            esac""";
    private static final String MOUNTS = """
            /dev/sda1 / ext4 rw 0 0
            vp1 /mnt/vp1 fuse.volumedriver_fs rw 0 0
            filer:/export/ /srv/nfs nfs4 rw,clientaddr=10.0.0.1,addr=10.0.0.50 0 0
            10.0.0.50:/export/vms /srv/my\\040vms nfs rw,addr=10.0.0.50 0 0
            other:/export /srv/other nfs4 rw,addr=10.0.0.51 0 0
            """;
    private static final String SOCKETS = """
            for at in 03 13; do echo "LISTEN 0 128 10.0.0.1:262$at *:* users:((\\"volumedriver_fs\\",pid=7$at,fd=45))"; done""";

    @TempDir
    Path directory;

    private final StringBuilder printed = new StringBuilder();

    /** Takes the attributes of a source, or other elements of a definition. */
    private Reading<MachineListing> list(String node, String state, String disk) {
        String xml = disk.startsWith("<") ? disk : "<disk type='file' device='disk'><source %s></disk>".formatted(disk);
        SimulatedHost host = new SimulatedHost(directory.resolve(node))
                .program("virsh", VIRSH)
                .program("cat", "[ $# = 0 ] || exec /bin/cat \"$root/$1\"; exec /bin/cat")
                .program(
                        "readlink",
                        "case $3 in /mnt/vp1/*) sleep 60 ;; \"/srv/it's & link\") echo /mnt/vp1/a.raw ;; *) echo \"$3\" ;; esac")
                .program("ss", SOCKETS)
                .program("ps", "echo volumedriver_fs -f --mountpoint /mnt/vp$(($4 / 10 - 69)) -o big_writes")
                .file("/proc/mounts", MOUNTS)
                .file("/pools/sub", "/mnt/vp1/sub")
                .file("/pools/two", "/mnt/vp2")
                .file("/pools/srv", "/srv")
                .file("/name", "on-" + node + "\n")
                .file("/state", state)
                .file("/xml", ("<domain type='kvm'>" + xml + "</domain>\n").replace("><", ">\n  <"));
        ScriptedCommandRunner there = new ScriptedCommandRunner();
        there.when("(?s).*").by((target, command) -> {
            CommandResult result = host.run(
                    target,
                    Command.readOnly(
                            command.id(), command.line().replace("/proc/", host.root + "/proc/"), command.deadline()));
            printed.append(((CommandResult.Exited) result).out().text());
            return result;
        });
        return new VirtualMachines(there).list(new Target("ovs", node));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    HELD | file='/mnt/vp1/a.raw'     | file='/srv/top.qcow2'><backingStore type='file'><source file='/mnt/vp1/a.raw'/><backingStore/
    FREE | file='/mnt/vp1/a.raw'     | file='/srv/b.raw'><mirror type='file'><source file='/mnt/vp1/a.raw'/
    HELD | file='/mnt/vp1/a.raw'     | file='/srv/it&apos;s &amp; link'
    HELD | file='/mnt/vp1/a.raw'     | pool='srv' volume='it&apos;s &amp; link'
    HELD | file='/mnt/vp1/sub/a.raw' | pool='sub' volume='a.raw'
    FREE | pool='two' volume='a.raw' | pool='sub' volume='a.raw'
    FREE | pool='srv' volume='a.raw' | pool='srv' volume='a.raw'
    HELD | file='/srv/nfs/vms/a.raw' | file='/srv/my vms/a.raw'
    FREE | file='/srv/nfs/a.raw'     | file='/srv/other/a.raw'
    HELD | protocol='rbd' name='p/a' | protocol='rbd' name='p/a'
    FREE | protocol='rbd' name='a'   | file='/mnt/vp1/a.raw'
    HELD | file='/mnt/vp2/a.raw'     | protocol='openvstorage' name='a'><host name='10.0.0.1' port='26213'/
    FREE | file='/mnt/vp1/a.raw'     | protocol='openvstorage' name='a'><host name='10.0.0.1' port='26213'/
    HELD | file='/mnt/vp1/a.raw'     | protocol='openvstorage' name='a'><host name='10.0.0.9' port='26213'/
    HELD | file='/mnt/vp1/d/a.raw'   | <qemu:arg value='if=virtio,file=openvstorage+tcp:10.0.0.1:26203/d/a,cache=none'/>
    FREE | file='/mnt/vp2/a.raw'     | <qemu:arg value='file=openvstorage+tcp://10.0.0.1:26203/a'/>
    HELD | file='/mnt/vp1/d/a.raw'   | <qemu:arg value='file=openvstorage:d/a:snapshot-timeout=120'/>
    HELD | file='/mnt/vp1/a.raw'     | <qemu:arg value='file.driver=openvstorage,file.volume=a'/>
    HELD | file='/mnt/vp1/a.raw'     | <qemu:arg value='file=/mnt/vp1/a.raw,if=virtio'/>
    FREE | file='/mnt/vp1/a.raw'     | <qemu:arg value='file=/mnt/vp1/a.raw,readonly=on'/>
    """)
    void aGuestIsHeldOnlyIfAnotherUsesTheSameDisk(Standing standing, String own, String other) {
        GuestCopies copies = new GuestCopies(
                Map.of(
                        new Target("ovs", "e1"),
                        list("e1", "shut off", own),
                        new Target("ovs", "m1"),
                        list("m1", "running", other)),
                List.of(),
                VPOOLS);

        GuestCopies.Verdict verdict = copies.judge(new MachineToStart("e1", "on-e1"));

        assertThat(verdict.standing()).as(printed.toString()).isEqualTo(standing);
        assertThat(verdict.copy()).matches(copy -> copy.stream().allMatch(GuestCopies.Copy::isCertain));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol='openvstorage' name='a' username='edge' passwd='s3cret'",
                "<qemu:arg value='file=openvstorage+tcp:10.0.0.9:26203/a:username=edge:password=s3cret,if=virtio'/>",
                "<qemu:arg value='file.driver=openvstorage,file.volume=a,file.password=s3cret'/>"
            })
    void noPasswordIsPrinted(String disk) {
        list("e1", "running", disk);

        assertThat(printed).contains("name='a'").doesNotContain("s3cret");
    }

    @Test
    void theMetadataOfNovaMarksAGuestOfOpenStack() {
        String metadata =
                "<metadata><nova:instance xmlns:nova=\"http://openstack.org/xmlns/libvirt/nova/1.1\"></nova:instance></metadata>";

        assertThat(list("e1", "running", metadata).orElseThrow().machines())
                .singleElement()
                .matches(VirtualMachine::openStack);
        assertThat(list("m1", "running", "file='/a'").orElseThrow().machines())
                .singleElement()
                .matches(guest -> !guest.openStack());
    }
}
