package io.quiesce.app.cli.database;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Exit;
import io.quiesce.app.cli.Text;
import io.quiesce.core.database.H2File;
import io.quiesce.record.seal.ChainContents;
import io.quiesce.record.seal.chain.SealFault;
import io.quiesce.record.seal.chain.Stamp;
import io.quiesce.record.seal.chain.Verification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.flywaydb.core.api.FlywayException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Copies an H2 database to an empty PostgreSQL, and commits only once the copy is verified. */
@Command(name = "copy", description = "Copy the H2 database of a stopped server to an empty PostgreSQL.")
final class CopyCommand implements Callable<Integer> {

    private final Console console;

    @Option(names = "--from", paramLabel = "FILE", description = "The H2 file. Default: data/quiesce.mv.db.")
    private Path from = Path.of("data/quiesce.mv.db");

    @Option(
            names = "--from-user",
            paramLabel = "NAME",
            description = "H2's user. Default: sa. A password comes from QUIESCE_H2_PASSWORD.")
    private String fromUser = "sa";

    @Option(names = "--to", paramLabel = "URL", required = true, description = "Such as jdbc:postgresql://db/quiesce.")
    private String to = "";

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description =
                    "The server's PostgreSQL user. The password is asked for, or comes from SPRING_DATASOURCE_PASSWORD.")
    private String user = "";

    @Option(names = "--zone", paramLabel = "ZONE", description = "The server's quiesce.zone, if you have set it.")
    private ZoneId zone = ZoneId.systemDefault();

    record Report(Map<String, Long> rows, long seals, List<String> sealFaults) {}

    CopyCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (!to.matches("jdbc:postgresql:[^@?]*(\\?.*)?")) {
            // the value is not repeated, since it may hold a password
            throw CliException.usage(
                    "--to must be a URL such as jdbc:postgresql://db/quiesce. Name the user with --user.");
        }
        if (!Files.isRegularFile(from) || !Files.isReadable(from)) {
            throw CliException.usage(
                    "There is no readable file %s. Name the .mv.db file with --from, and run the command as the server's user."
                            .formatted(from));
        }
        Path temporary = Path.of(console.variable("TMPDIR").orElse(System.getProperty("java.io.tmpdir")));
        try (H2Snapshot source = new H2Snapshot(from, temporary);
                PostgresTarget target = new PostgresTarget(to, user, password())) {
            print(copy(source, target));
            return Exit.OK;
        } catch (IOException | SQLException | DataAccessException | FlywayException e) {
            Throwable cause = NestedExceptionUtils.getMostSpecificCause(e);
            String why = cause instanceof IOException ? cause.toString() : String.valueOf(cause.getMessage());
            throw CliException.fault("Nothing was copied from %s to %s: %s"
                    .formatted(from, to, why)
                    .replace(to, targetName()));
        }
    }

    private String password() {
        return console.variable("SPRING_DATASOURCE_PASSWORD")
                .or(() -> user.isEmpty() ? Optional.empty() : console.askSecret("Password of " + user + ":"))
                .orElse("");
    }

    /** The URL without its options, which may hold a password. */
    private String targetName() {
        return to.split("\\?", 2)[0];
    }

    private Report copy(H2Snapshot source, PostgresTarget target) throws IOException, SQLException {
        target.requireEmpty(targetName());
        console.note("Preparing a temporary copy of " + from + ".");
        Migrations migrations = new Migrations(zone);
        Tables original =
                source.open(fromUser, console.variable("QUIESCE_H2_PASSWORD").orElse(""), migrations);
        console.note("Creating the tables in " + targetName() + ".");
        Tables copy = target.createTables(migrations);
        List<String> names = copy.names();
        original.names().stream()
                .filter(name -> !names.contains(name))
                .forEach(name -> console.note("The table " + name + " is not Quiesce's, and is left out."));

        Map<String, Long> rows = original.countRows(names);
        List<String> foreignKeys = target.dropForeignKeys();
        new RowCopy(original, copy, console).copy(rows);
        target.complete(foreignKeys, original);

        console.note("Comparing the row counts, and verifying the seals.");
        Report report = verify(original, copy, rows);
        // first, so that no moment leaves two databases that would both carry out the runs
        Files.writeString(
                H2File.markOfCopy(from),
                "This database was copied to %s.%n".formatted(targetName()),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
        target.commit();
        return report;
    }

    /** A seal that was broken before does not stop the move. The server goes on reporting it. */
    static Report verify(Tables original, Tables copy, Map<String, Long> rows) throws IOException {
        copy.countRows(rows.keySet()).forEach((table, count) -> {
            if (!count.equals(rows.get(table))) {
                throw CliException.fault("Nothing was copied: the table %s got %d rows, expected %d."
                        .formatted(table, count, rows.get(table)));
            }
        });
        Verification seals = ChainContents.verify(copy.jdbc());
        List<String> faults = seals.faults().stream().map(SealFault::sentence).toList();
        if (!faults.isEmpty()
                && !Set.copyOf(seals.faults())
                        .equals(Set.copyOf(ChainContents.verify(original.jdbc()).faults()))) {
            throw CliException.fault("Nothing was copied, because the copy would break the seal. " + faults.get(0));
        }
        Stamp head = seals.head();
        return new Report(rows, head == null ? 0 : head.number(), faults);
    }

    private void print(Report report) {
        long total = report.rows().values().stream().mapToLong(Long::longValue).sum();
        console.line(
                Text.good("Copied"),
                " %d rows of %d tables. The row counts match."
                        .formatted(total, report.rows().size()));
        report.sealFaults().forEach(fault -> console.line(Text.warning("The seal was already broken: "), fault));
        if (report.sealFaults().isEmpty()) {
            console.line(
                    report.seals() == 0
                            ? "Nothing is sealed yet."
                            : "The chain is intact up to seal " + report.seals() + ".");
        }
        console.line(
                "Now set spring.datasource.url, username and password, and start the server. Keep its folder data/seal.");
        console.note(
                "The server now refuses %s, because it would carry out the same runs a second time.".formatted(from));
        console.document(report);
    }
}
