package io.quiesce.record.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SearchWordsTest {

    @Test
    void aNameIsFoundWholeAndFromEachOfItsPartsOn() {
        assertThat(SearchWords.extract("ovs-volumedriver_myvpool01 start/running web-1.raw"))
                .containsExactly(
                        "ovs-volumedriver_myvpool01",
                        "volumedriver_myvpool01",
                        "myvpool01",
                        "start",
                        "running",
                        "web-1.raw",
                        "raw");
    }

    @Test
    void punctuationAroundAWordIsDropped() {
        assertThat(SearchWords.extract("(Failed), \"vx-3\": <left>!")).containsExactly("failed", "vx-3", "left");
    }

    @Test
    void sizesTimesAndDatesAreNoWords() {
        assertThat(SearchWords.extract("4096 10:03:22 2026-11-27T09:57:08Z 87% 3.5"))
                .isEmpty();
    }

    @Test
    void numbersThatPeopleWriteAreWords() {
        assertThat(SearchWords.extractWithNumbers("CHG-48213, rack 9, 2026-11-27"))
                .contains("chg-48213", "48213", "rack", "9", "2026-11-27");
    }

    @Test
    void theAddressOfANodeIsAWordWithoutItsPort() {
        assertThat(SearchWords.extract("root@10.0.0.7 10.0.0.12:5672 1000.0.0.7"))
                .containsExactly("root@10.0.0.7", "10.0.0.7", "10.0.0.12");
        assertThat(SearchWords.searchPrefixes("10.0.0.12:5672")).containsExactly("10.0.0.12");
    }

    @Test
    void coloursOfATerminalAreNoWords() {
        assertThat(SearchWords.extract("\u001b[1;31mfailed\u001b[0m")).containsExactly("failed");
    }

    @Test
    void onlyTheFirstWordsOfAHugeTextAreIndexed() {
        String flood =
                IntStream.range(0, 5_000).mapToObj(number -> "w" + number).collect(Collectors.joining(" "));

        assertThat(SearchWords.extract(flood))
                .hasSize(SearchWords.MAX_WORDS)
                .contains("w0")
                .doesNotContain("w4999");
    }

    @Test
    void aLongWordIsFoundByItsBeginning() {
        String word = "x".repeat(100);

        assertThat(SearchWords.extract(word)).containsExactlyElementsOf(SearchWords.searchPrefixes(word));
    }

    @Test
    void lettersOfAnyLanguageAreLetters() {
        assertThat(SearchWords.extract("Größe přesun")).containsExactly("größe", "přesun");
        assertThat(SearchWords.searchPrefixes("GRÖSSE Größe")).containsExactly("grösse", "größe");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ovs-m1",
                "/mnt/myvpool01/vm.raw",
                "Fan",
                "myvpool01",
                "/proc/4711/fd",
                "/a/b/c/d/mnt/myvpool01/vm.raw"
            })
    void aSearchTermMatchesATextThatContainsIt(String asked) {
        assertThat(SearchWords.extract("look at ovs-m1 and /a/b/c/d/mnt/myvpool01/vm.raw, the fan, /proc/4711/fd"))
                .containsAll(SearchWords.searchPrefixes(asked));
    }

    @Test
    void aNumberIsASearchTermUnlessItIsPartOfAPath() {
        assertThat(SearchWords.searchPrefixes("fan 4711 /proc/17/fd")).containsExactly("fan", "4711", "proc", "fd");
    }

    @Test
    void datesAndTimesAreNumbersButAddressesAreNot() {
        assertThat(List.of("4711", "2026-11-27", "10:30")).allMatch(SearchWords::isNumber);
        assertThat(List.of("fan", "vg7", "10.0.0.7")).noneMatch(SearchWords::isNumber);
    }

    @Test
    void blanksAndCommasAreNoSearchTerms() {
        assertThat(SearchWords.searchPrefixes("  , ")).isEmpty();
    }
}
