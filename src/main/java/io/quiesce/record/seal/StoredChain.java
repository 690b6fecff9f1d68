package io.quiesce.record.seal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quiesce.record.seal.chain.ChainVerifier;
import io.quiesce.record.seal.chain.SealFault;
import io.quiesce.record.seal.chain.SealedFiles;
import io.quiesce.record.seal.chain.Signer;
import io.quiesce.record.seal.chain.Stamp;
import io.quiesce.record.seal.chain.Verification;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipException;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;

/** Verifies and exports the chain in the database. Neither holds a transaction or a connection open. Thread-safe. */
@Component
public final class StoredChain {

    private static final int MAX_TRIES = 3;

    private final SealRows rows;
    private final SealFolder folder;
    private final StoredFiles files;

    StoredChain(SealRows rows, SealFolder folder) {
        this.rows = rows;
        this.folder = folder;
        this.files = new StoredFiles(rows);
    }

    /** The inputs of a verification other than the chain. If they change, its result is out of date. */
    record Basis(Set<Signer> trusted, Optional<Stamp> lostHead) {}

    Basis basis() throws IOException {
        return new Basis(folder.trusted(), lostHead());
    }

    /** Returns the newest seal of this engine, if the database no longer has it. */
    private Optional<Stamp> lostHead() throws IOException {
        return folder.head().filter(own -> !rows.contains(own));
    }

    /** Like {@link #lostHead}. A file that cannot be read proves no loss, and the verification reports it. */
    public Optional<Stamp> findLostHead() {
        try {
            return lostHead();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Starts again if the clean-up has removed records meanwhile, which would look like a fault. */
    Verification verify() throws IOException {
        for (int tries = 1; ; tries++) {
            long removed = rows.removedRuns();
            Verification found = verifyOnce();
            if (found.faults().isEmpty() || tries == MAX_TRIES || rows.removedRuns() == removed) {
                return found;
            }
        }
    }

    private Verification verifyOnce() throws IOException {
        Verification chain = ChainVerifier.verify(files, folder.trusted(), Optional.empty());
        List<SealFault> faults = new ArrayList<>();
        lostHead().ifPresent(own -> {
            String detail = "This engine made it at %s, with the hash %s. If you have restored or replaced the"
                    + " database, delete %s.";
            faults.add(new SealFault(
                    SealFault.Kind.MISSING,
                    "seal " + own.number(),
                    detail.formatted(own.time(), own.hash(), folder.headFile())));
        });
        chain.faults().stream().map(this::withRemedy).forEach(faults::add);
        for (long event : rows.strayEvents(rows.head().settled(), Verification.MAX_FAULTS)) {
            faults.add(
                    new SealFault(SealFault.Kind.ADDED, "event " + event, "It looks sealed, but no seal covers it."));
        }
        return chain.with(faults);
    }

    private SealFault withRemedy(SealFault fault) {
        String remedy = " If that engine is yours, copy its .pub files to %s on %s. If not, the seal is forged."
                .formatted(folder.path(), folder.engine());
        return fault.kind() == SealFault.Kind.UNKNOWN_KEY
                ? new SealFault(fault.kind(), fault.subject(), fault.detail() + remedy)
                : fault;
    }

    String allowedSigners() throws IOException {
        return Signer.allowed(folder.trusted());
    }

    /**
     * Writes the chain as a zip archive, and leaves the stream open. After a failure the archive has no index, so no
     * program mistakes it for complete.
     */
    void export(OutputStream out, LocalDateTime time) throws IOException {
        // first, because a failure can still become an error page
        byte[] signers = allowedSigners().getBytes(UTF_8);
        byte[] script = new ClassPathResource("seal/" + SealedFiles.SCRIPT).getContentAsByteArray();
        try (StreamedZip zip = new StreamedZip(out, time)) {
            zip.add(SealedFiles.SIGNERS, file -> file.write(signers));
            zip.add(SealedFiles.SCRIPT, file -> file.write(script));
            Set<String> runs = new HashSet<>();
            long lastSeal = Long.MIN_VALUE;
            // a record may be removed meanwhile, and the seal that says so must then be in the archive
            for (SealRows.Contents now = rows.contents(); now.lastSeal() > lastSeal; now = rows.contents()) {
                addSeals(zip, rows.seals(lastSeal, now.lastSeal()).iterator());
                for (String run : now.runs()) {
                    if (runs.add(run) && rows.hasRecord(run)) {
                        zip.add(StoredFiles.nameOfRecord(run), file -> copyRecord(run, file));
                    }
                }
                lastSeal = now.lastSeal();
            }
            zip.finish();
        }
    }

    private void addSeals(StreamedZip zip, Iterator<Long> seals) throws IOException {
        while (seals.hasNext()) {
            for (String name : SealedFiles.fileNames(seals.next())) {
                zip.add(name, file -> copy(name, file));
            }
        }
    }

    private void copyRecord(String run, OutputStream out) throws IOException {
        String name = StoredFiles.nameOfRecord(run);
        try {
            copy(name, out);
        } catch (ZipException | EOFException damaged) {
            // a damaged record is exported as far as it can be read, and the verification names it
            if (!rows.hasRecord(run)) {
                throw new IOException("The clean-up removed " + name + " during the export. Export again.", damaged);
            }
        }
    }

    private void copy(String name, OutputStream out) throws IOException {
        try (InputStream in = files.open(name)) {
            in.transferTo(out);
        }
    }
}
