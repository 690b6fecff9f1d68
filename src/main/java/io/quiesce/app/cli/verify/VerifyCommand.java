package io.quiesce.app.cli.verify;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.app.cli.Text;
import io.quiesce.record.seal.chain.AuditExport;
import io.quiesce.record.seal.chain.Seal;
import io.quiesce.record.seal.chain.SealFault;
import io.quiesce.record.seal.chain.SealedFiles;
import io.quiesce.record.seal.chain.Signer;
import io.quiesce.record.seal.chain.Stamp;
import io.quiesce.record.seal.chain.Verification;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Says whether an audit export is as the engines sealed it. */
@Command(name = "verify", description = "Verify the seals of an audit export.")
public final class VerifyCommand implements Callable<Integer> {

    private static final int MAX_SIGNERS_BYTES = 1_000_000;

    private final Console console;

    @Parameters(paramLabel = "EXPORT", description = "The zip archive, or the folder that it was unpacked into.")
    private Path path = Path.of("");

    @Option(names = "--signers", paramLabel = "FILE", description = "Your own copy of allowed_signers.")
    private @Nullable Path signers;

    @Option(names = "--head", paramLabel = "HASH", description = "A seal's hash from the log or a notification.")
    private @Nullable String head;

    record Report(
            boolean intact,
            List<SealFault> faults,
            long seals,
            String hash,
            long events,
            long records,
            long removedRuns,
            List<String> keys,
            boolean signersChecked,
            boolean headChecked) {}

    VerifyCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (head != null && !Seal.isHash(head)) {
            throw CliException.usage("--head is '%s', expected 64 characters of 0-9 and a-f.".formatted(head));
        }
        if (!Files.exists(path)) {
            throw CliException.usage("There is no %s. Name the export, or its folder.".formatted(path));
        }
        try (AuditExport export = new AuditExport(path)) {
            Verification result = export.verify(trusted(export), Optional.ofNullable(head));
            print(result);
            return result.faults().isEmpty() ? Exit.OK : Exit.FAULT;
        } catch (IOException | UncheckedIOException | IllegalArgumentException damaged) {
            throw CliException.fault("The export %s cannot be read: %s".formatted(path, damaged));
        }
    }

    private Set<Signer> trusted(AuditExport export) throws IOException {
        Path file = signers;
        try (Stream<String> names = export.names()) {
            if (file == null && names.noneMatch(SealedFiles.SIGNERS::equals)) {
                throw CliException.usage("%s has no allowed_signers. Is it an audit export?".formatted(path));
            }
        }
        try (InputStream in = file == null ? export.open(SealedFiles.SIGNERS) : Files.newInputStream(file)) {
            return Signer.parseAllowed(new String(in.readNBytes(MAX_SIGNERS_BYTES), StandardCharsets.UTF_8));
        } catch (IOException | IllegalArgumentException e) {
            String why = e instanceof IOException ? e.toString() : e.getMessage();
            throw file == null
                    ? CliException.fault("The export's allowed_signers cannot be used: " + why)
                    : CliException.usage("%s cannot be used: %s".formatted(file, why));
        }
    }

    private void print(Verification result) {
        Stamp last = result.head();
        boolean intact = result.faults().isEmpty();
        result.faults().forEach(fault -> console.line(Text.bad("BROKEN: "), fault.sentence()));
        if (intact && last != null) {
            console.line(Text.good("INTACT"), " up to seal %d, hash %s".formatted(last.number(), last.hash()));
            console.line("Sealed at %s. Events: %d. Records: %d. Runs removed by the clean-up: %d."
                    .formatted(last.time(), result.events(), result.records(), result.removedRuns()));
            console.line("Signed with ", String.join(", ", result.keys()));
            if (signers == null) {
                console.line(Text.warning("Not checked: whose keys these are. Name your own list with --signers."));
            }
            if (head == null) {
                console.line(Text.warning("Not checked: whether newer seals were cut off. Name a hash with --head."));
            }
        }
        console.document(new Report(
                intact,
                result.faults(),
                last == null ? 0 : last.number(),
                last == null ? "" : last.hash(),
                result.events(),
                result.records(),
                result.removedRuns(),
                result.keys(),
                signers != null,
                head != null));
    }
}
