package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.Part;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The packaged jar, in an empty folder. */
@Tag(Part.PROGRAMS)
class WrongArgumentsIT {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "--help --inventory=mine.yml, 0, Usage: quiesce",
        "--version, 0, Quiesce \\d",
        "chekc --server.port=0, 2, Did you mean check",
        "--quiesce.inventroy=mine.yml --server.port=0, 2, Did you mean --quiesce.inventory",
        "lab --help, 0, Usage: quiesce lab",
        "lab --prot=0, 2, Did you mean --port"
    })
    void nothingIsStartedOrWritten(String line, int exitCode, String pattern) throws Exception {
        PackagedJar.Call call = PackagedJar.call(folder, line.split(" "));

        assertThat(call.output()).containsPattern(pattern).doesNotContain("\tat ", "SLF4J", "\033");
        assertThat(call.exitCode()).isEqualTo(exitCode);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void theServerReadsTheNamedInventoryAndStartsNoLab() throws Exception {
        PackagedJar.Call call =
                PackagedJar.call(folder, "--inventory=missing.yml", "--server.address=127.0.0.1", "--server.port=0");

        assertThat(call.output()).contains("missing.yml");
        assertThat(call.exitCode()).isEqualTo(1);
        assertThat(folder.resolve("data/lab")).doesNotExist();
    }
}
