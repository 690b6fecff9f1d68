package io.quiesce.stacks.openvstorage.health;

import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SshAccess;
import io.quiesce.inventory.VPool;
import io.quiesce.record.mask.Mask;
import io.quiesce.record.mask.MaskedNames;
import io.quiesce.record.mask.PersonToMask;
import io.quiesce.stacks.openvstorage.RecordedOutputs;
import io.quiesce.stacks.openvstorage.node.Fixtures;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MaskTest {

    private static final String ID = "3K6zCllKaoL5gXUY";

    private static final KnownNames NO_NAMES = new KnownNames(Map.of(), Set.of(), List.of());

    private final Mask mask = OpenVStorageNames.reportMask(cluster(), facts(), NO_NAMES);

    private static Cluster cluster() {
        SshAccess ssh = Fixtures.ssh();
        return new Cluster(
                "prod",
                OpenVStorage.STACK,
                List.of(
                        new Node("m1", "10.77.0.11", 22, Set.of(OpenVStorage.MASTER), ssh),
                        new Node("m2", "ctl02.dc1.example.com", 22, Set.of(OpenVStorage.MASTER), ssh),
                        new Node("m3", "fd00:77::13", 22, Set.of(OpenVStorage.MASTER), ssh)),
                List.of());
    }

    private static Map<Target, NodeFacts> facts() {
        Fixtures.NodeBuilder one = Fixtures.node(ID);
        one.hostname = "ctl01.dc1.example.com";
        one.osId = Optional.of("0123456789abcdef0123456789abcdef");
        return Map.of(new Target("prod", "m1"), one.build());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "m1: ovs-workers is down | node-1: ovs-workers is down",
                "prod/m1 refuses connections | cluster/node-1 refuses connections",
                "prod | cluster",
                "rabbit@ctl01 misses rabbit@ctl02 | rabbit@node-1 misses rabbit@node-2",
                "celery@CTL01.celery.pidbox | celery@node-1.celery.pidbox",
                "ctl01.dc1.example.com says | node-1 says",
                "mail.dc1.example.com says | mail.example.invalid says",
                "from 10.77.0.11 port 22 | from 192.0.2.1 port 22",
                "10.77.0.11:8870, | 192.0.2.1:8870,",
                "ovs_cluster_10_77_0_11 | ovs_cluster_192_0_2_1",
                "ip-10-77-0-11 | ip-192-0-2-1",
                "[fd00:77::13]:22 | [2001:db8::1]:22",
                "vpool13K6zCllKaoL5gXUY | vpool1machine-1",
                "ovs_3K6zCllKaoL5gXUY 280 | ovs_machine-1 280",
                "id 0123456789abcdef0123456789abcdef | id system-1",
                "m1-backup m10 vm1 m1_x m1.log | node-1-backup m10 vm1 node-1_x node-1.log",
                "lladdr 52:54:00:12:34:56 up | lladdr 00:00:5E:00:53:01 up"
            })
    void masksNamesAddressesAndIdsOfTheCluster(String text, String masked) {
        assertThat(mask.apply(text)).isEqualTo(masked);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1",
                "0.0.0.0:5672",
                "[::]:25672",
                "::1",
                "std::string",
                "08:32:04",
                "2015-12-17 08:32:04.123",
                "version 2.6.0",
                "3.13.0-71-generic",
                "999.1.1.1",
                "Active: active (running) since Sun 2026-11-22 08:31:41 UTC"
            })
    void leavesTheRestAlone(String text) {
        assertThat(mask.apply(text)).isEqualTo(text);
    }

    @Test
    void masksTheIdOfASilentNodeByItsPrefix() {
        Cluster cluster = cluster();
        List<VPool> vpools = List.of(new VPool("vpool1", "/mnt/vpool1", "vpool1.json"));
        Mask silent = OpenVStorageNames.reportMask(
                new Cluster(cluster.name(), cluster.stack(), cluster.nodes(), vpools), Map.of(), NO_NAMES);

        assertThat(silent.apply("vpool1eV6nJt1MoKi9DpSx and ovs_eV6nJt1MoKi9DpSx, vpool13K6zCllKaoL5gXUY"))
                .isEqualTo("vpool-1silent-machine-1 and ovs_silent-machine-1, vpool-1silent-machine-2");
        assertThat(silent.apply("vpool1 ovs_generic ovs_workers12345678 vpool1/1234567890123456"))
                .isEqualTo("vpool-1 ovs_generic ovs_workers12345678 vpool-1/1234567890123456");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "asked jdoe, and Jane Doe says | asked person-1, and person-1 says",
                "Jane is away, ask Ümit or Smith | person-1 is away, ask person-2 or person-2",
                "write to jane@corp.example | write to person-1",
                "janeiro doer jdoes | janeiro doer jdoes",
                "the operator does it, Olga | the operator does it, person-1",
                "web01 is on /mnt/acme-ssd/web01-flat.vmdk | vm-3 is on /mnt/vpool-1/vm-3-flat.vmdk",
                "web010 and web011 | web010 and web011",
                "web01-db uses web01 | vm-4 uses vm-3",
                "ovs-volumedriver_acme-ssd and ovs-dtl_data | ovs-volumedriver_vpool-1 and ovs-dtl_vpool-2",
                "no data in /mnt/data, vPool data | no data in /mnt/vpool-2, vPool vpool-2",
                "data3K6zCllKaoL5gXUY | vpool-2machine-1",
                "backup failed: backup of the day | backup failed: backup of the day",
                "open '/backup.raw' or /other/mail_1.vmdk | open '/disk-1.raw' or /other/disk-2.vmdk",
                "rabbit@ctl03 and ctl03.dc1.example.com | rabbit@node-2 and node-2.example.invalid",
                "celery@storage on storage | celery@node-3 on storage",
                "volume 7f2c1d9e-5a57-4d0b-9d3b-0f1e2d3c4b5a of acme-7"
                        + " | volume 00000000-0000-4000-8000-000000000001 of cluster"
            })
    void replacesNamesThatOnlyQuiesceKnows(String text, String masked) {
        Cluster plain = cluster();
        Mask knowing = OpenVStorageNames.reportMask(
                new Cluster(
                        "acme-7",
                        plain.stack(),
                        plain.nodes(),
                        List.of(
                                new VPool("acme-ssd", "/mnt/acme-ssd", "a.json"),
                                new VPool("data", "/mnt/data", "d.json"))),
                Map.of(new Target("acme-7", "m1"), Fixtures.node(ID).build()),
                new KnownNames(
                        Map.of("m2", "ctl03", "m3", "storage"),
                        Set.of("backup", "web01", "web01-db", "db1"),
                        List.of(
                                new PersonToMask("jdoe", "Jane", "Doe", "jane@corp.example"),
                                new PersonToMask("us", "Ümit", "Smith", ""),
                                new PersonToMask("operator", "Operator", "", ""),
                                PersonToMask.of("olga"))));

        assertThat(knowing.apply(text)).isEqualTo(masked);
    }

    @Test
    void aBundleLearnsNamesFromOutputs() {
        String output = ID + "\novs-dtl_gold rabbit@ctl09 {\"machine\":\"web01\",\"owner\":\"gold" + ID + "\"}";
        MaskedNames names = new MaskedNames(MaskedNames.Audience.PARSERS, OpenVStorageNames.WORDS);

        OpenVStorageNames.addFromOutput(output, names);

        assertThat(new Mask(names).redact(output))
                .isEqualTo("Machine000000001\novs-dtl_vpool-1 rabbit@anonhost1"
                        + " {\"machine\":\"vm-1\",\"owner\":\"vpool-1Machine000000001\"}");
    }

    @Test
    void aSharedFirstNameGetsAMaskOfItsOwn() {
        List<PersonToMask> janes =
                List.of(new PersonToMask("jdoe", "Jane", "Doe", ""), new PersonToMask("jroe", "Jane", "Roe", ""));
        Mask shared = OpenVStorageNames.reportMask(cluster(), facts(), new KnownNames(Map.of(), Set.of(), janes));

        assertThat(shared.apply("Jane Doe or Jane Roe? Jane!")).isEqualTo("person-1 or person-2? person-3!");
    }

    @Test
    void eachAddressKeepsAMaskOfItsOwn() {
        String first = mask.apply("8.8.8.8 and 8.8.4.4");

        assertThat(first).isEqualTo("192.0.2.2 and 192.0.2.3");
        assertThat(mask.apply("8.8.4.4 or 10.77.0.11 or 8.8.8.8")).isEqualTo("192.0.2.3 or 192.0.2.1 or 192.0.2.2");
    }

    @Test
    void thousandsOfAddressesStayApart() {
        Set<String> masked = new HashSet<>();
        for (int i = 0; i < 1_000; i++) {
            masked.add(mask.apply("11.0." + i / 250 + "." + i % 250));
        }

        assertThat(masked).hasSize(1_000).contains("192.0.2.254", "198.51.100.1", "203.0.113.1");
    }

    @Test
    void aOneWordDomainIsNotMaskedOnItsOwn() {
        Fixtures.NodeBuilder one = Fixtures.node("M1");
        one.hostname = "box7.local";
        Mask local = OpenVStorageNames.reportMask(Fixtures.cluster(), Map.of(at("m1"), one.build()), NO_NAMES);

        assertThat(local.apply("the local host box7.local")).isEqualTo("the local host node-1");
    }

    @Test
    void nothingKnownIsLeftInRealOutputs() {
        Fixtures.NodeBuilder one = Fixtures.node("id-of-one-0001");
        one.hostname = "node1";
        Fixtures.NodeBuilder four = Fixtures.node("id-of-four-0004");
        four.hostname = "node4";
        Mask real = OpenVStorageNames.reportMask(
                Fixtures.cluster(), Map.of(at("m1"), one.build(), at("e1"), four.build()), NO_NAMES);

        for (String file : List.of(
                "sysd-systemctl-status-ssh-running.stdout",
                "rabbit-cluster_status-partitioned.stdout",
                "rabbit-cluster_status-healthy.stdout")) {
            String masked = real.apply(RecordedOutputs.text(file));
            assertThat(masked.toLowerCase(Locale.ROOT))
                    .doesNotContain("10.77.")
                    .doesNotContainPattern("\\bnode1\\b")
                    .doesNotContainPattern("\\bnode4\\b");
            assertThat(masked).containsPattern("node-1|node-4");
        }
    }
}
