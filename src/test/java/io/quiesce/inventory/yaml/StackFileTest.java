package io.quiesce.inventory.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StackFileTest {

    @Test
    void theShippedFileNamesCephsPackages() throws IOException {
        String text = Files.readString(Path.of("processes/scripts/ceph/stack.yml"));

        assertThat(StackFile.read(text).packages()).contains("ceph-*", "librados*");
    }

    @Test
    void cephStartsItsOsdsItselfButNoOtherUnit() throws IOException {
        StackFile ceph = StackFile.read(Files.readString(Path.of("processes/scripts/ceph/stack.yml")));

        assertThat(List.of("ceph-osd@12.service", "ceph-3f4dca0b-00de@osd.12.service"))
                .allMatch(ceph::startsUnit);
        assertThat(List.of("ceph-radosgw@rgw.a.service", "data.mount")).noneMatch(ceph::startsUnit);
    }

    @Test
    void transientGrantsNeitherToleranceNorAWait() {
        StackFile file = StackFile.read("transient: [SLOW_OPS]\n");

        assertThat(file.transients()).containsExactly("SLOW_OPS");
        assertThat(file.tolerated()).isEmpty();
        assertThat(file.passing()).isEmpty();
    }

    @Test
    void everyKeyIsOptional() {
        assertThat(StackFile.read("# nothing yet\n").packages()).isEmpty();
        assertThat(StackFile.read("title: Shop\n").packages()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            package: [db]             | unknown key
            packages: db              | a list of packages
            packages: [db, 'db; ls']  | packages[1]
            packages: [db             | line 1
            tolerated: ['* is slow']  | tolerated[0]
            passing: ['* is *']       | one * at most
            units: ['*']              | units[0]
            groups: [mons]            | groups
            preflight: [layout.sh]    | preflight[0]
            preflight: [{name: A}]    | preflight[0].script
            preflight: [{name: A, script: ../a}]        | without its folder
            preflight: [{name: A, script: a, ask: all}] | every or first
            preflight: [{name: A, script: a}, {name: A, script: b}] | each name once
            """)
    void aFaultIsNamedWithItsPlace(String text, String named) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> StackFile.read(text))
                .withMessageContaining(named);
    }
}
