package io.quiesce.record.seal.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FileNamesTest {

    @Test
    void tellsEachFileFromItsNeighboursAndListsEachSealOnce() {
        FileNames names = new FileNames();
        List<String> added = List.of(
                "events/999999999.jsonl",
                "seals/1024.txt",
                "events/1023.jsonl",
                "seals/1023.txt.sig",
                "records/a.json");

        assertThat(added).allMatch(names::add).noneMatch(names::add).allMatch(names::contains);
        assertThat(List.of("seals/1023.txt", "seals/1024.txt.sig", "seals/2048.txt", "records/b.json"))
                .noneMatch(names::contains);
        assertThat(names.seals()).containsExactly(1_023L, 1_024L, 999_999_999L);
        assertThat(names.runs()).containsExactly("a");
    }
}
