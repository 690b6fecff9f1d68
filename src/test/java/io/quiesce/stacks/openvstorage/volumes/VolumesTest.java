package io.quiesce.stacks.openvstorage.volumes;

import static io.quiesce.stacks.openvstorage.ScriptedRunner.answering;
import static io.quiesce.stacks.openvstorage.ScriptedRunner.exited;
import static io.quiesce.stacks.openvstorage.node.Fixtures.answerOf;
import static io.quiesce.stacks.openvstorage.node.Fixtures.whyNotRead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.ScriptedRunner;
import io.quiesce.stacks.openvstorage.volumes.VolumeDependencies.GuestDisk;
import io.quiesce.support.Part;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the real probe script with the local Python, against a fake volumedriver client. */
class VolumesTest {

    private static final Target N1 = new Target("ovs", "n1");
    private static final String SNAPSHOT = "quiesce-4711-flush";
    private static final VPoolAccess VP1 = new VPoolAccess("vp1", "/conf/vp1.json", "vp1M1");
    private static final VPoolAccess VP2 = new VPoolAccess("vp2", "/conf/vp2.json", "vp2M1");

    @TempDir
    Path directory;

    private SimulatedHost host;
    private Volumes volumes;

    @BeforeEach
    void aNodeWithAClient() throws IOException {
        host = new SimulatedHost(directory)
                .program("python2.7", "exec " + python() + " \"$@\"")
                .file("/volumedriver/__init__.py", "")
                .file("/volumedriver/storagerouter/__init__.py", "");
        try (InputStream in = VolumesTest.class.getResourceAsStream("/openvstorage/storagerouterclient.py")) {
            String client = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
            host.file("/volumedriver/storagerouter/storagerouterclient.py", client);
        }
        volumes = new Volumes(host);
    }

    private static Path python() {
        return List.of("/usr/bin/python3", "/usr/local/bin/python3").stream()
                .map(Path::of)
                .filter(p -> p.toFile().canExecute())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the tests need Python 3"));
    }

    /** Finds Python 2.7, which all nodes have but few other machines do. */
    private static Optional<Path> python2() {
        return Stream.of("/usr", "/usr/local", System.getProperty("user.home") + "/.pyenv/versions/2.7.18")
                .map(prefix -> Path.of(prefix, "bin/python2.7"))
                .filter(path -> path.toFile().canExecute())
                .findFirst();
    }

    /** One vPool; single quotes stand for double ones. */
    private void vp1(String json) {
        host.file("/volumes.json", "{\"/conf/vp1.json\": {" + json.replace('\'', '"') + "}}");
    }

    private static Map<String, VolumeState> states(Reading<VolumeReport> reading) {
        Map<String, VolumeState> states = new TreeMap<>();
        reading.orElseThrow().volumes().forEach(v -> states.put(v.id(), v.state()));
        return states;
    }

    private JsonNode stored() throws IOException {
        return new ObjectMapper().readTree(host.read("/volumes.json")).path("/conf/vp1.json");
    }

    @Test
    void forgetsAnAnsweredActSoThatItCanBeRepeated() {
        ScriptedRunner runner = answering(exited(137, "", ""), exited(137, "", ""));

        assertThat(new Volumes(runner).deleteSnapshots(N1, List.of(VP1), SNAPSHOT))
                .isInstanceOf(Reading.NotRead.class);
        new Volumes(runner).list(N1, List.of(VP1));

        assertThat(runner.forgotten).containsExactly("volumes-end");
    }

    /** Python 2 reads ahead, unlike Python 3. Its strings are bytes and may be cut within a character. */
    @Tag(Part.PROGRAMS)
    @Test
    void answersUnderThePythonOfTheNodesToo() {
        assumeThat(python2()).isPresent();
        host.program("python2.7", "exec " + python2().orElseThrow() + " \"$@\"");
        vp1("'a': {'owner': 'vp1M1', 'snapshots': [], 'faults': {'info': ['RuntimeError', '%s']}},"
                        .formatted("x".repeat(299) + "üü")
                + " 'b': {'owner': 'vp1M1', 'snapshots': []}");

        Reading<VolumeReport> seen =
                new Volumes(host, Duration.ofSeconds(5), List.of()).createSnapshots(N1, List.of(VP1), SNAPSHOT);

        assertThat(states(seen)).isEqualTo(Map.of("a", VolumeState.ERROR, "b", VolumeState.BEGUN));
        assertThat(seen.orElseThrow().volumes().get(0).why())
                .hasValueSatisfying(why -> assertThat(why).endsWith("xü"));
    }

    @Test
    void restartsOnlyWhatNobodyRunsAndTellsOnlyOfThat() throws IOException {
        String stopped = "'faults': {'info': ['MaxRedirectsExceededException', 'volumeInfo']%s}";
        String refused = stopped.formatted(", 'restart': ['RuntimeError', 'got fault response restartVolume']");
        vp1("""
                'runs': {'owner': 'vp1M1', 'snapshots': [], 'halted': true},
                'stopped': {'owner': 'vp1M2', 'snapshots': [], %s},
                'refused': {'owner': 'vp1M2', 'snapshots': [], %s},
                'excepted': {'owner': 'vp1M2', 'snapshots': [], %1$s},
                'away': {'owner': 'vp1M3', 'snapshots': [], 'faults': {'info': ['RuntimeError', 'failed to send XMLRPC request']}}
                """.formatted(stopped.formatted(""), refused));

        Reading<VolumeReport> seen = volumes.restart(N1, List.of(VP1), Set.of("excepted"));

        assertThat(states(seen))
                .isEqualTo(Map.of(
                        "stopped", VolumeState.PRESENT,
                        "refused", VolumeState.ERROR,
                        "away", VolumeState.OWNER_DOWN));
        assertThat(stored().path("stopped").has("faults")).isFalse();
        assertThat(stored().path("excepted").has("faults")).isTrue();
    }

    @Test
    void namesAVolumeByItsDiskFileAndVirtualMachine() {
        vp1("'a': {'owner': 'vp1M1', 'snapshots': [], 'path': '/db.raw'}, 'b': {'owner': 'vp1M1', 'snapshots': []}");
        host.file("/domains/db.xml", """
                        <domain type='kvm'><name>db &amp; co</name><devices>
                          <disk type='file'><source file='/mnt/vp1/db.raw'/></disk>
                          <disk type='file'><source file='/mnt/vp1/gone.raw'/></disk>
                          <disk type='file'><source file='/mnt/vp10/other.raw'/></disk>
                          <disk type='block'><source dev='/dev/sdb'/></disk>
                        </devices></domain>
                        """)
                .file("/domains/broken.xml", "<domain>")
                .file("/domains/networks/default.xml", "<network/>");
        Volumes named = new Volumes(host, Duration.ofSeconds(10), List.of(directory + "/domains"));

        VolumeReport seen =
                answerOf(named.list(N1, List.of(new VPoolAccess("vp1", "/conf/vp1.json", "vp1M1", "/mnt/vp1"))));

        assertThat(seen.disks()).isEqualTo(Map.of("vp1/a", "db.raw of db & co"));
        assertThat(seen.volumes()).extracting(Volume::id).containsExactly("a", "b");
    }

    @Test
    void findsTheVolumesOfDefinedTransientAndEdgeGuests() {
        vp1(
                "'a': {'owner': 'vp1M2', 'snapshots': [], 'path': '/db.raw'}, 'b': {'owner': 'vp1M2', 'snapshots': [], 'path': '/edge.raw'}");
        String guest = "<domain><name>%s</name><devices><disk>%s</disk></devices></domain>";
        host.file("/defined/db.xml", guest.formatted("db", "<source file='/mnt/vp1//db.raw'/>"))
                .file("/defined/cd.xml", guest.formatted("cd", "<source file='/mnt/vp1/install.iso'/>"))
                .file(
                        "/defined/raw.xml",
                        "<domain xmlns:q='http://libvirt.org/schemas/domain/qemu/1.0'><name>raw</name><q:commandline>"
                                + "<q:arg value='file=openvstorage+tcp:10.0.0.1:26203/edge,if=virtio'/></q:commandline></domain>")
                .file("/defined/edge.xml", guest.formatted("edge", "<source protocol='openvstorage' name='edge'/>"))
                .file(
                        "/running/clone.xml",
                        "<domstatus>%s</domstatus>"
                                .formatted(
                                        guest.formatted(
                                                "clone",
                                                "<source file='/srv/top.qcow2'/><backingStore><source file='/mnt/vp1/db.raw'/></backingStore>")));
        Volumes probe = new Volumes(
                host,
                Duration.ofSeconds(10),
                List.of(directory + "/defined", directory + "/none", directory + "/running"));

        VolumeReport seen =
                answerOf(probe.list(N1, List.of(new VPoolAccess("vp1", "/conf/vp1.json", "vp1M1", "/mnt/vp1"))));

        assertThat(seen.dependencies().guestDisks())
                .containsExactlyInAnyOrder(
                        new GuestDisk("db", "db.raw", Optional.of("vp1/a")),
                        new GuestDisk("clone", "db.raw", Optional.of("vp1/a")),
                        new GuestDisk("raw", "edge.raw", Optional.of("vp1/b")),
                        new GuestDisk("edge", "edge.raw", Optional.of("vp1/b")));
    }

    @Test
    void reportsAGuestsDiskThatTheVolumedriverDoesNotIdentify() {
        vp1("'down': {}");
        host.file(
                "/domains/db.xml",
                "<domain><name>db</name><devices><disk><source file='/mnt/vp1/db.raw'/></disk></devices></domain>");
        Volumes probe = new Volumes(host, Duration.ofSeconds(10), List.of(directory + "/domains"));

        VolumeReport seen =
                answerOf(probe.list(N1, List.of(new VPoolAccess("vp1", "/conf/vp1.json", "vp1M1", "/mnt/vp1"))));

        assertThat(seen.dependencies().guestDisks()).containsExactly(new GuestDisk("db", "db.raw", Optional.empty()));
    }

    @Test
    void readsMetadataServersInTheirOrderAndTheAddressesOfTheNode() {
        vp1(
                "'a': {'owner': 'vp1M1', 'snapshots': [], 'mds': ['10.0.0.9', '10.0.0.1']}, 'b': {'owner': 'vp1M1', 'snapshots': []}");

        VolumeDependencies seen = answerOf(volumes.list(N1, List.of(VP1))).dependencies();

        assertThat(seen.metadataServers()).isEqualTo(Map.of("vp1/a", List.of("10.0.0.9", "10.0.0.1")));
        assertThat(seen.addresses()).contains("127.0.0.1").doesNotContain("127.255.255.255");
    }

    @Test
    void namesAVolumeThatNoMachineUsesByItsFile() {
        vp1(
                "'a': {'owner': 'vp1M1', 'snapshots': [], 'path': '/archive.raw'}, 'b': {'owner': 'vp1M2', 'snapshots': [], 'path': '/a.raw'}");
        host.file("/vp1/archive.raw", "").file("/vp1/a.raw", "");

        VolumeReport seen = answerOf(
                volumes.list(N1, List.of(new VPoolAccess("vp1", "/conf/vp1.json", "vp1M1", directory + "/vp1"))));

        assertThat(seen.disks()).isEqualTo(Map.of("vp1/a", "archive.raw"));
    }

    @Test
    void listsOwnVolumesWithDetailsAndOthersWithTheirOwner() {
        vp1("""
                'a': {'owner': 'vp1M1', 'snapshots': [{'name': 'hourly', 'in_backend': true},
                                                      {'name': 'quiesce-1-x', 'in_backend': true}]},
                'b': {'owner': 'vp1M2', 'snapshots': []},
                't': {'owner': 'vp1M2', 'snapshots': [], 'type': 'TEMPLATE'},
                'h': {'owner': 'vp1M1', 'snapshots': [], 'halted': true}
                """);

        VolumeReport seen = answerOf(volumes.list(N1, List.of(VP1)));

        assertThat(seen.listed()).containsExactly("vp1");
        assertThat(seen.volumes().get(0))
                .isEqualTo(new Volume(
                        "vp1",
                        "a",
                        Optional.of("vp1M1"),
                        VolumeState.PRESENT,
                        "OK_SYNC",
                        OptionalLong.of(1024),
                        OptionalLong.empty(),
                        List.of("quiesce-1-x"),
                        Optional.empty()));
        assertThat(states(new Reading.Read<>(seen)))
                .containsEntry("b", VolumeState.NOT_LOCAL)
                .containsEntry("t", VolumeState.TEMPLATE)
                .containsEntry("h", VolumeState.HALTED);
    }

    @Test
    void flushesFromBeginToEnd() throws IOException {
        vp1("'a': {'owner': 'vp1M1', 'snapshots': [{'name': 'old', 'in_backend': true}]}");

        assertThat(states(volumes.createSnapshots(N1, List.of(VP1), SNAPSHOT))).containsEntry("a", VolumeState.BEGUN);
        assertThat(states(volumes.createSnapshots(N1, List.of(VP1), SNAPSHOT))).containsEntry("a", VolumeState.BEGUN);
        assertThat(stored().path("a").path("snapshots")).hasSize(2);

        VolumeReport pending = answerOf(volumes.snapshotAndPoll(N1, List.of(VP1), SNAPSHOT));
        assertThat(pending.volumes().get(0).state()).isEqualTo(VolumeState.PENDING);
        assertThat(pending.volumes().get(0).waitingBytes()).hasValue(4096);

        host.file("/volumes.json", host.read("/volumes.json").replace("false", "true"));
        assertThat(states(volumes.snapshotAndPoll(N1, List.of(VP1), SNAPSHOT))).containsEntry("a", VolumeState.FLUSHED);
        assertThat(states(volumes.deleteSnapshots(N1, List.of(VP1), SNAPSHOT))).containsEntry("a", VolumeState.CLEANED);
        assertThat(states(volumes.deleteSnapshots(N1, List.of(VP1), SNAPSHOT))).containsEntry("a", VolumeState.CLEANED);
        assertThat(stored().path("a").path("snapshots")).hasSize(1);
    }

    @Test
    void anEarlySnapshotProvesNothingAndIsDeletedWithTheRuns() throws IOException {
        vp1(
                "'a': {'owner': 'vp1M1', 'snapshots': [{'name': '%s.early-1', 'in_backend': true}, {'name': '%<s0', 'in_backend': true}]}"
                        .formatted(SNAPSHOT));

        assertThat(states(volumes.snapshotAndPoll(N1, List.of(VP1), SNAPSHOT))).containsEntry("a", VolumeState.BEGUN);
        assertThat(states(volumes.deleteSnapshots(N1, List.of(VP1), SNAPSHOT))).containsEntry("a", VolumeState.CLEANED);
        assertThat(stored().findValuesAsText("name")).containsExactly(SNAPSHOT + "0");
    }

    @Test
    void triesAgainLaterWhileAnEarlierSnapshotIsOnItsWay() {
        vp1("'a': {'owner': 'vp1M1', 'snapshots': [{'name': 'hourly', 'in_backend': false}]}");

        assertThat(states(volumes.createSnapshots(N1, List.of(VP1), SNAPSHOT))).containsEntry("a", VolumeState.RETRY);
        assertThat(states(volumes.snapshotAndPoll(N1, List.of(VP1), SNAPSHOT))).containsEntry("a", VolumeState.RETRY);

        host.file("/volumes.json", host.read("/volumes.json").replace("false", "true"));
        assertThat(states(volumes.snapshotAndPoll(N1, List.of(VP1), SNAPSHOT))).containsEntry("a", VolumeState.BEGUN);
        assertThat(states(volumes.snapshotAndPoll(N1, List.of(VP1), SNAPSHOT))).containsEntry("a", VolumeState.PENDING);
    }

    @ParameterizedTest
    @CsvSource({
        "info, ClusterNotReachableException, '', VOLUMEDRIVER_DOWN",
        "info, RuntimeError, failed to send XMLRPC request volumeInfo, OWNER_DOWN",
        "info, MaxRedirectsExceededException, volumeInfo, UNREACHABLE",
        "info, ObjectNotFoundException, '', GONE",
        "info, RuntimeError, got fault response volumeInfo, ERROR",
        "create, PreviousSnapshotNotOnBackendException, Last snapshot not on backend, RETRY",
        "create, RuntimeError, got fault response snapshotCreate, ERROR",
        "list, RuntimeError, failed to send XMLRPC request snapshotsList, OWNER_DOWN"
    })
    void namesEachFaultAndGoesOnWithTheNextVolume(String call, String exception, String text, VolumeState state) {
        vp1(
                "'a': {'owner': 'vp1M1', 'snapshots': [], 'faults': {'%s': ['%s', '%s']}}, 'b': {'owner': 'vp1M1', 'snapshots': []}"
                        .formatted(call, exception, text));

        Reading<VolumeReport> reading = volumes.createSnapshots(N1, List.of(VP1), SNAPSHOT);

        assertThat(states(reading)).containsEntry("a", state).containsEntry("b", VolumeState.BEGUN);
        assertThat(reading.orElseThrow().volumes().get(0).why())
                .hasValueSatisfying(w -> assertThat(w).startsWith(exception).contains(text));
    }

    @Test
    void anOwnerThatHangsHidesNoVolumeOfOthers() {
        String hung = "{'owner': 'vp1M2', 'snapshots': [], 'faults': {'info': 'hangs'}}";
        vp1(
                "'a': %s, 'b': {'owner': 'vp1M1', 'snapshots': []}, 'c': %s, 'd': %s, 'e': {'owner': 'vp1M1', 'snapshots': []}"
                        .formatted(hung, hung, hung));

        Reading<VolumeReport> reading =
                new Volumes(host, Duration.ofSeconds(1), List.of()).createSnapshots(N1, List.of(VP1), SNAPSHOT);

        assertThat(states(reading))
                .isEqualTo(Map.of(
                        "a", VolumeState.OWNER_DOWN,
                        "b", VolumeState.BEGUN,
                        "c", VolumeState.OWNER_DOWN,
                        "d", VolumeState.OWNER_DOWN,
                        "e", VolumeState.BEGUN));
        assertThat(reading.orElseThrow().volumes().get(0).why()).contains("Silence: no answer within 1.0 s");
    }

    /** The client first looks for the Arakoon master, and waits for each member that hangs. */
    @Test
    void aClientThatConnectsSlowlyHidesNoVolume() {
        host.file("/volumes.json", """
                {"seconds to connect": 1.5, "/conf/vp1.json": {
                  "a": {"owner": "vp1M2", "snapshots": [], "faults": {"info": "hangs"}},
                  "b": {"owner": "vp1M1", "snapshots": []}}}""");

        assertThat(states(new Volumes(host, Duration.ofSeconds(1), List.of())
                        .createSnapshots(N1, List.of(VP1), SNAPSHOT)))
                .isEqualTo(Map.of("a", VolumeState.OWNER_DOWN, "b", VolumeState.BEGUN));
    }

    @Test
    void aClientThatCanTellAsksAboutNoVolumeOfOthers() {
        host.file("/volumes.json", """
                {"release 6": {}, "/conf/vp1.json": {
                  "a": {"owner": "vp1M1", "snapshots": []},
                  "b": {"owner": "vp1M2", "snapshots": [], "faults": {"info": ["RuntimeError", "it was asked"]}}}}
                """);

        VolumeReport seen = answerOf(volumes.createSnapshots(N1, List.of(VP1), SNAPSHOT));

        assertThat(states(new Reading.Read<>(seen)))
                .isEqualTo(Map.of("a", VolumeState.BEGUN, "b", VolumeState.NOT_LOCAL));
        assertThat(seen.volumes().get(1).why()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, Volumes.MAX_IDS})
    void tellsAStoppedVolumeFromAMovedOneWithRelease6(int further) {
        host.file("/volumes.json", """
                {"release 6": {}, "/conf/vp1.json": {
                  "moved": {"owner": "vp1M2", "snapshots": []},
                  "stopped": {"owner": "vp1M1", "stopped": true, "faults": {"info": ["MaxRedirectsExceededException", "volumeInfo"]}}}}
                """);
        List<String> planned = Stream.concat(
                        IntStream.range(0, further).mapToObj("deleted-%d"::formatted), Stream.of("moved", "stopped"))
                .toList();

        assertThat(states(volumes.expecting(planned).createSnapshots(N1, List.of(VP1), SNAPSHOT)))
                .isEqualTo(Map.of("moved", VolumeState.NOT_LOCAL, "stopped", VolumeState.UNREACHABLE));
    }

    /** Runs the script with this initial and this maximum time limit, in seconds. */
    private Reading<VolumeReport> listWithin(int seconds, int longest, int patience) {
        String request =
                "{\"patience\": %d, \"seconds\": %d, \"longest\": %d, \"pools\": [{\"vpool\": \"vp1\", \"config\": \"/conf/vp1.json\", \"storagedriver\": \"vp1M1\", \"mount\": \"\"}]}"
                        .formatted(patience, seconds, longest);
        Command command = Command.readOnly(
                        "volumes", CommandLine.build("python2.7", "-", "list", request), Duration.ofMinutes(1))
                .withInput(Volumes.SCRIPT);
        return Reading.of(host.run(N1, command), Volumes::parse);
    }

    @Test
    void tellsWhatItKnowsBeforeItsTimeIsUp() {
        vp1(
                "'a': {'owner': 'vp1M1', 'snapshots': []}, 'b': {'owner': 'x', 'snapshots': [], 'faults': {'info': 'hangs'}}, 'c': {'owner': 'x', 'snapshots': []}");

        assertThat(states(listWithin(1, 1, 60)))
                .isEqualTo(Map.of("a", VolumeState.PRESENT, "b", VolumeState.OWNER_DOWN, "c", VolumeState.OWNER_DOWN));
    }

    @Test
    void hasMoreTimeTheMoreVolumesThereAre() {
        host.file(
                "/volumes.json",
                IntStream.range(0, 20)
                        .mapToObj("\"v%d\": {\"owner\": \"vp1M1\", \"snapshots\": []}"::formatted)
                        .collect(Collectors.joining(", ", "{\"seconds to answer\": 0.1, \"/conf/vp1.json\": {", "}}")));

        assertThat(states(listWithin(1, 600, 40)))
                .hasSize(20)
                .containsValue(VolumeState.PRESENT)
                .doesNotContainValue(VolumeState.OWNER_DOWN);
        assertThat(states(listWithin(1, 1, 40))).hasSize(20).containsValue(VolumeState.OWNER_DOWN);
    }

    @Test
    void aHaltedVolumeIsItsOwnState() {
        vp1(
                "'a': {'owner': 'vp1M1', 'snapshots': [], 'halted': true}, 't': {'owner': 'x', 'snapshots': [], 'type': 'TEMPLATE'}");

        assertThat(states(volumes.createSnapshots(N1, List.of(VP1), SNAPSHOT)))
                .containsEntry("a", VolumeState.HALTED)
                .containsEntry("t", VolumeState.TEMPLATE);
        assertThat(states(volumes.snapshotAndPoll(N1, List.of(VP1), SNAPSHOT))).containsEntry("a", VolumeState.HALTED);
    }

    @Test
    void aFaultThatHidesAnExistingSnapshotCountsAsBegun() {
        vp1("""
                'a': {'owner': 'vp1M1', 'snapshots': [{'name': 'quiesce-4711-flush', 'in_backend': true}],
                      'faults': {'create': ['RuntimeError', 'got fault response snapshotCreate']}}
                """);

        assertThat(states(volumes.createSnapshots(N1, List.of(VP1), SNAPSHOT))).containsEntry("a", VolumeState.BEGUN);
    }

    @Test
    void saysSoWhenASnapshotStays() {
        vp1("""
                'a': {'owner': 'vp1M1', 'sticky': true, 'snapshots': [{'name': 'quiesce-4711-flush', 'in_backend': true}]},
                'b': {'owner': 'vp1M1', 'snapshots': [{'name': 'quiesce-4711-flush', 'in_backend': true}],
                      'faults': {'delete': ['RuntimeError', 'clones']}}
                """);

        assertThat(states(volumes.deleteSnapshots(N1, List.of(VP1), SNAPSHOT)))
                .containsEntry("a", VolumeState.LEFT)
                .containsEntry("b", VolumeState.LEFT);
    }

    @Test
    void findsWhatEarlierRunsLeftBehind() {
        vp1(
                "'a': {'owner': 'vp1M1', 'snapshots': [{'name': 'quiesce-1-x', 'in_backend': true}, {'name': 'y', 'in_backend': true}]}");

        VolumeReport seen = answerOf(volumes.leftovers(N1, List.of(VP1), Volumes.PREFIX, Set.of()));

        assertThat(seen.volumes().get(0).snapshots()).containsExactly("quiesce-1-x");
    }

    @Test
    void seesThatSomebodysSnapshotIsStillOnItsWay() {
        vp1("""
                'a': {'owner': 'vp1M1', 'snapshots': [{'name': 'x', 'in_backend': true}, {'name': 'y', 'in_backend': false}]},
                'b': {'owner': 'vp1M1', 'snapshots': [{'name': 'x', 'in_backend': true}]},
                'c': {'owner': 'vp1M1', 'snapshots': []}
                """);

        assertThat(states(volumes.leftovers(N1, List.of(VP1), Volumes.PREFIX, Set.of())))
                .isEqualTo(Map.of("a", VolumeState.PENDING, "b", VolumeState.PRESENT, "c", VolumeState.PRESENT));
        assertThat(states(volumes.leftovers(N1, List.of(VP1), Volumes.PREFIX, Set.of("a", "c"))))
                .as("those whose owner is off are not asked about")
                .containsOnlyKeys("b");
    }

    @Test
    void aFailedListOfClientsHidesNoVolume() {
        vp1("'a': {'owner': 'vp1M1', 'snapshots': []}");
        String module = "/volumedriver/storagerouter/storagerouterclient.py";
        host.file(module, host.read(module) + "\nLocalStorageRouterClient.list_client_connections = lambda self: []\n");

        VolumeReport report = answerOf(volumes.list(N1, List.of(VP1)));

        assertThat(report.volumes()).map(Volume::state).containsExactly(VolumeState.PRESENT);
        assertThat(report.clientsUnread().get("vp1")).startsWith("TypeError");
        assertThat(report.tooOld()).isEmpty();
    }

    @Test
    void namesWhoUsesVolumesOverTheNetworkWhereTheClientCanTell() {
        vp1("'a': {'owner': 'vp1M1', 'snapshots': []}");
        VolumeReport old = answerOf(volumes.list(N1, List.of(VP1)));
        assertThat(old.clients()).isEmpty();
        assertThat(old.tooOld()).containsExactly("vp1");

        host.file(
                "/volumedriver/storagerouter/storagerouterclient.py",
                host.read("/volumedriver/storagerouter/storagerouterclient.py") + """

                        class Client(object):
                            def __init__(self, ip, volume):
                                self.ip, self.object_id = ip, volume


                        LocalStorageRouterClient.list_client_connections = lambda self, node: [
                            Client('10.0.0.7', 'a'), Client('10.0.0.8', None), Client('10.0.0.7', 'a')]
                        """);

        VolumeReport known = answerOf(volumes.list(N1, List.of(VP1)));
        assertThat(known.tooOld()).isEmpty();
        assertThat(known.clients())
                .containsExactly(new EdgeClient("vp1", "10.0.0.7", "a"), new EdgeClient("vp1", "10.0.0.8", ""));
    }

    @Test
    void oneVPoolsFaultDoesNotHideAnother() {
        vp1("'a': {'owner': 'vp1M1', 'snapshots': []}");

        VolumeReport seen = answerOf(volumes.list(N1, List.of(VP2, VP1)));

        assertThat(seen.faults())
                .containsExactly(
                        new PoolFault("vp2", VolumeState.ERROR, "RuntimeError: /conf/vp2.json: cannot open file"));
        assertThat(seen.volumes()).extracting(Volume::id).containsExactly("a");
    }

    @Test
    void saysThatTheLocalVolumedriverIsDown() {
        vp1("'down': {}");

        assertThat(answerOf(volumes.list(N1, List.of(VP1))).faults())
                .extracting(PoolFault::state)
                .containsExactly(VolumeState.VOLUMEDRIVER_DOWN);
    }

    @Test
    void aVPoolWithoutVolumesIsAFact() {
        vp1("");

        VolumeReport seen = answerOf(volumes.list(N1, List.of(VP1)));

        assertThat(seen.listed()).containsExactly("vp1");
        assertThat(seen.volumes()).isEmpty();
    }

    @Test
    void saysThatPythonIsMissing() {
        host.without("/bin/python2.7");

        assertThat(whyNotRead(volumes.list(N1, List.of(VP1)))).contains("python2.7 is not installed");
    }

    @Test
    void saysThatTheClientIsMissing() {
        host.without("/volumedriver/storagerouter/storagerouterclient.py");

        assertThat(answerOf(volumes.list(N1, List.of(VP1))).faults().get(0).why())
                .contains("storagerouterclient");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{\"vpool\":\"vp1\",\"pool\":\"read\"}\n",
                "{\"vpool\":\"vp1\",\"pool\":\"read\"}\n{\"end\":7}\n",
                "{\"vpool\":\"vp1\",\"pool\":\"asleep\"}\n{\"end\":1}\n",
                "{\"end\":0}\n{\"vpool\":\"vp1\",\"pool\":\"read\"}\n",
                "{\"vpool\":\"vp1\",\"volume\":\"a\",\"state\":\"dreaming\"}\n{\"end\":1}\n",
                "a row that lost its start\n{\"end\":1}\n",
                "3\n"
            })
    void refusesWhatItDoesNotKnow(String out) {
        Volumes scripted = new Volumes(answering(exited(0, out, "")));

        assertThatThrownBy(() -> scripted.list(N1, List.of(VP1))).isInstanceOf(UnreadableOutputException.class);
    }

    @Test
    void aHangingVolumedriverIsNotRead() {
        Volumes scripted = new Volumes(answering(exited(137, "", "")));

        assertThat(whyNotRead(scripted.snapshotAndPoll(N1, List.of(VP1), SNAPSHOT)))
                .contains("within 1800 s");
    }

    @Test
    void looksAreReadsAndTheRestAreActs() {
        ScriptedRunner all = answering(
                exited(127, "", ""),
                exited(127, "", ""),
                exited(127, "", ""),
                exited(127, "", ""),
                exited(127, "", ""));

        new Volumes(all).list(N1, List.of(VP1));
        new Volumes(all).leftovers(N1, List.of(VP1), SNAPSHOT, Set.of());
        new Volumes(all).snapshotAndPoll(N1, List.of(VP1), SNAPSHOT);
        new Volumes(all).createSnapshots(N1, List.of(VP1), SNAPSHOT);
        new Volumes(all).deleteSnapshots(N1, List.of(VP1), SNAPSHOT);

        assertThat(all.sent)
                .extracting(Command::kind)
                .containsExactly(
                        Command.Kind.READ, Command.Kind.READ, Command.Kind.ACT, Command.Kind.ACT, Command.Kind.ACT);
    }

    @Test
    void refusesAnEmptySelection() {
        assertThatThrownBy(() -> volumes.list(N1, List.of())).hasMessageContaining("never 'all'");
    }

    @Test
    void refusesToRemoveAForeignSnapshot() {
        assertThatThrownBy(() -> volumes.deleteSnapshots(N1, List.of(VP1), "hourly"))
                .hasMessageContaining("no snapshot of ours");
    }

    @Test
    void fillsTheStoragedriverIntoAConfigurationUrl() {
        VPool vpool = new VPool("vp", "/mnt/vp", "arakoon://config/ovs/vpools/g/hosts/{storagedriver}/config?ini=x");

        assertThat(VPoolAccess.of(vpool, "M1"))
                .isEqualTo(new VPoolAccess(
                        "vp", "arakoon://config/ovs/vpools/g/hosts/vpM1/config?ini=x", "vpM1", "/mnt/vp"));
    }
}
