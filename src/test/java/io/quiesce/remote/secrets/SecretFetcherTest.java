package io.quiesce.remote.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SecretSource.SecretCommand;
import io.quiesce.inventory.SecretSource.SecretFile;
import io.quiesce.inventory.SecretSource.SecretVariable;
import io.quiesce.remote.secrets.SecretUnavailableException.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretFetcherTest {

    @TempDir
    Path folder;

    private final AtomicLong now = new AtomicLong();
    private final SecretFetcher fetcher =
            new SecretFetcher(Map.of("TOKEN", "zq-variable", "BLANK", ""), Duration.ofMinutes(1), now::get);

    private SecretSource command(String line) {
        return new SecretCommand(line, folder);
    }

    private SecretUnavailableException failureOf(SecretSource source) {
        return catchThrowableOfType(SecretUnavailableException.class, () -> fetcher.fetchWhole(source));
    }

    @Test
    void fetchesFromEachKindOfSourceAndMasksFromThenOn() throws Exception {
        SecretSource file = new SecretFile(Files.writeString(folder.resolve("f"), "\uFEFFzq-file-1\r\nzq-file-2\r\n"));

        assertThat(fetcher.fetchFirstLine(file, "password")).isEqualTo("zq-file-1");
        assertThat(SecretMask.KNOWN.hide("zq-file-1, zq-file-2")).isEqualTo("[masked], zq-file-2");
        assertThat(fetcher.fetchWhole(file)).isEqualTo("zq-file-1\r\nzq-file-2");
        assertThat(fetcher.fetchWhole(new SecretVariable("TOKEN"))).isEqualTo("zq-variable");
        assertThat(fetcher.fetchWhole(command("cat; printf %s \"$TOKEN-\"; ls")))
                .isEqualTo("zq-variable-f");
    }

    @Test
    void tellsTheFaultsOfFilesAndVariablesApart() {
        assertThat(failureOf(new SecretFile(folder.resolve("none"))).fault()).isEqualTo(Fault.MISSING);
        assertThat(failureOf(new SecretFile(folder)).fault()).isEqualTo(Fault.UNREADABLE);
        assertThat(failureOf(new SecretVariable("NONE")).fault()).isEqualTo(Fault.MISSING);
        assertThat(failureOf(new SecretVariable("BLANK")).fault()).isEqualTo(Fault.EMPTY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            no-such-program-zq # MISSING
            echo zq-leak; echo zq-leak >&2; exit 2 # FAILED
            echo # EMPTY
            echo zq1 # TOO_SHORT
            yes zq-leak | head -c 200000 # TOO_LARGE
            printf 'zq-leak\\0' # NOT_TEXT
            printf 'zq-leak\\377' # NOT_TEXT
            """)
    void namesTheFaultOfACommandButNeitherItsLineNorItsOutput(String line, Fault fault) {
        SecretUnavailableException failure = failureOf(command(line));

        assertThat(failure.fault()).isEqualTo(fault);
        assertThat(failure + " " + command(line)).doesNotContain("zq");
    }

    @Test
    void keepsTheErrorsOfAStoreForTheTerminal() {
        assertThat(failureOf(command("echo 'Vault is sealed' >&2; exit 2")).errorOutput())
                .isEqualTo("Vault is sealed");
    }

    @Test
    void endsACommandThatHangs() throws Exception {
        SecretFetcher hasty = new SecretFetcher(Map.of(), Duration.ofSeconds(2), now::get);

        SecretUnavailableException failure = catchThrowableOfType(
                SecretUnavailableException.class, () -> hasty.fetchWhole(command("echo $$ > pid; sleep 600")));

        assertThat(failure.fault()).isEqualTo(Fault.TIMED_OUT);
        long pid = Long.parseLong(Files.readString(folder.resolve("pid")).strip());
        await().until(() -> ProcessHandle.of(pid).isEmpty());
    }

    @Test
    void asksAStoreSeldomAndOutlastsItsOutage() throws Exception {
        SecretSource store = command("cat value");
        Path value = folder.resolve("value");
        assertThat(failureOf(store).fault()).isEqualTo(Fault.FAILED);

        Files.writeString(value, "zq-first");
        now.addAndGet(SecretFetcher.REUSE_OF_FAILURE.toNanos());
        assertThat(fetcher.fetchWhole(store)).isEqualTo("zq-first");
        Files.writeString(value, "zq-second");
        assertThat(fetcher.fetchWhole(store)).isEqualTo("zq-first");
        now.addAndGet(SecretFetcher.REUSE.toNanos());
        assertThat(fetcher.fetchWhole(store)).isEqualTo("zq-second");
        assertThat(fetcher.outage(store)).isEmpty();

        Files.delete(value);
        now.addAndGet(SecretFetcher.REUSE.toNanos());
        assertThat(fetcher.fetchWhole(store)).isEqualTo("zq-second");
        assertThat(fetcher.outage(store)).contains("the secret command ended with exit code 1");
    }
}
