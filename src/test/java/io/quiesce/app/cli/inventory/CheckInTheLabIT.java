package io.quiesce.app.cli.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.app.cli.Session;
import io.quiesce.lab.Lab;
import io.quiesce.lab.LabOptions;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code check --connect} against nodes and Redfish BMCs that answer. */
@Tag(Part.LAB)
class CheckInTheLabIT {

    @Test
    void tellsAWorkingBmcFromAWrongPasswordAndAnUntrustedCertificate(@TempDir Path folder) throws IOException {
        try (Lab lab = Lab.start(folder, new LabOptions(0.05))) {
            Path inventory = lab.inventory();
            String sound = Files.readString(inventory);
            Path wrong = Files.writeString(folder.resolve("wrong"), "planted");

            assertThat(bmcs(inventory, 0))
                    .extracting(bmc -> text(bmc, "status"))
                    .containsOnly("OK");

            Files.writeString(inventory, sound.replaceAll("password-file: [^,}\n]+", "password-file: " + wrong));
            assertThat(bmcs(inventory, 1))
                    .allSatisfy(bmc -> assertThat(text(bmc, "remedy")).contains("password"));

            Files.writeString(inventory, sound.replaceAll("certificate: [^,}\n]+", "auth: basic"));
            assertThat(bmcs(inventory, 1))
                    .allSatisfy(bmc -> assertThat(text(bmc, "remedy")).contains("certificate"));
        }
    }

    @Test
    void findsTheProgramsOfEveryStack(@TempDir Path folder) throws IOException {
        try (Lab lab = Lab.start(folder, new LabOptions(0.05))) {
            Session check = Session.of("check", "--connect", "--json", "--inventory=" + lab.inventory());

            assertThat(check.json().findValues("tools"))
                    .isNotEmpty()
                    .allSatisfy(tools -> assertThat(text(tools, "status"))
                            .as(text(tools, "problem"))
                            .isEqualTo("OK"));
        }
    }

    private static List<JsonNode> bmcs(Path inventory, int exitCode) {
        Session check = Session.of("check", "--connect", "--json", "--cluster=hosts-lab", "--inventory=" + inventory);
        assertThat(check.exitCode()).as(check.out()).isEqualTo(exitCode);
        assertThat(check.out() + check.err()).doesNotContain("planted");
        List<JsonNode> bmcs = check.json().findValues("bmc");
        assertThat(bmcs).as(check.out()).isNotEmpty();
        return bmcs;
    }

    private static String text(JsonNode probe, String field) {
        return probe.path(field).asText();
    }
}
