package io.quiesce.record.mask;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParsableMaskTest {

    private static Mask mask() {
        MaskedNames names = new MaskedNames(MaskedNames.Audience.PARSERS, Set.of("cvm"));
        List.of("paris01", "lyon.dc.acme", "master.dc.acme", "cvm", "a", "nidmap", "10.1.2.3")
                .forEach(names::addHost);
        names.addPerson(new PersonToMask("bob", "Robert", "Quill", "rq@acme.com"));
        return new Mask(names);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "paris01 PARIS01 rabbit@paris01 paris01dg paris011 | anonhost1 ANONHOST1 rabbit@anonhost1 anonhost1dg paris011",
                "lyon lyon.dc.acme paris01.dc.acme | anonhost2 anonhost2.domain1.invalid anonhost1.domain1.invalid",
                "master: master, rabbit@master, master.dc.acme | master: master, rabbit@master, master.domain1.invalid",
                "A a RUNNING, Port a, B cvm cvm | A a RUNNING, Port a, B cvm cvm",
                "paris01.acme.com, nas7.acme.com. rc.local | anonhost1.domain2.invalid, anonhost4.domain2.invalid. rc.local",
                "down:\\nlyon %2Flyon 10.1.2.3:22 | down:\\nanonhost2 %2Fanonhost2 192.0.2.1:22",
                "bob is Robert Quill, rq@acme.com | person-1 is person-1, person-1"
            })
    void anAliasIsTheSameInEverySpelling(String text, String masked) {
        assertThat(mask().redact(text)).isEqualTo(masked);
    }

    @Test
    void theFrameOfSectionsSurvivesNamesAndSecrets() {
        String output =
                "@nidmap 0\n|nidmap\n|\n|Password:\n@empty 1\n@key 0\n|x.raw\n|-----BEGIN PRIVATE KEY-----\n|abc\n@end 0\n";

        assertThat(mask().redact(output))
                .isEqualTo(
                        "@nidmap 0\n|anonhost3\n|\n|Password:\n@empty 1\n@key 0\n|disk-1.raw\n|-----BEGIN PRIVATE KEY-----****\n@end 0\n");
    }

    @Test
    void jsonStaysValidWithoutItsSecrets() {
        String masked =
                mask().redact("{\"password\": \"x\\\"yz\", \"token\": 4711, \"tokens\": [], \"why\": \"secret=yz\"}");

        assertThat(masked).doesNotContain("yz", "4711");
        assertThat(Json.parse(masked)).isPresent();
    }
}
