package io.quiesce.seal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quiesce.seal.chain.ChainVerifier;
import io.quiesce.seal.chain.SealFault;
import io.quiesce.seal.chain.SealedFiles;
import io.quiesce.seal.chain.Signer;
import io.quiesce.seal.chain.Verification;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipOutputStream;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;

/** Verifies and exports the chain in the database. Neither holds a transaction or a connection open. Thread-safe. */
@Component
final class StoredChain {

    private static final int MAX_TRIES = 3;

    private final SealRows rows;
    private final SealFolder folder;
    private final StoredFiles files;

    StoredChain(SealRows rows, SealFolder folder) {
        this.rows = rows;
        this.folder = folder;
        this.files = new StoredFiles(rows);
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
        folder.head().filter(own -> !rows.contains(own)).ifPresent(own -> {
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
        return new Verification(
                faults, chain.head(), chain.events(), chain.records(), chain.removedRuns(), chain.keys());
    }

    private SealFault withRemedy(SealFault fault) {
        String remedy = " If that is one of yours, copy its .pub file to %s.".formatted(folder.path());
        return fault.kind() == SealFault.Kind.UNKNOWN_KEY
                ? new SealFault(fault.kind(), fault.subject(), fault.detail() + remedy)
                : fault;
    }

    String allowedSigners() throws IOException {
        return Signer.allowed(folder.trusted());
    }

    /** After a failure the archive has no index, so that no program takes it for whole. Leaves the stream open. */
    void export(OutputStream out) throws IOException {
        ZipOutputStream zip = new ZipOutputStream(out, UTF_8);
        zip.setLevel(Deflater.BEST_SPEED);
        Set<String> written = new HashSet<>();
        // a record may be removed meanwhile, and the seal that says so must then be in the archive
        for (boolean found = true; found; ) {
            found = false;
            for (String name : files.names()) {
                if (written.add(name)) {
                    found = true;
                    add(zip, name);
                }
            }
        }
        zip.putNextEntry(new ZipEntry(SealedFiles.SIGNERS));
        zip.write(allowedSigners().getBytes(UTF_8));
        zip.putNextEntry(new ZipEntry(SealedFiles.SCRIPT));
        zip.write(new ClassPathResource("seal/" + SealedFiles.SCRIPT).getContentAsByteArray());
        zip.finish();
    }

    private void add(ZipOutputStream zip, String name) throws IOException {
        if (isRemoved(name)) {
            return;
        }
        zip.putNextEntry(new ZipEntry(name));
        try (InputStream in = files.open(name)) {
            in.transferTo(zip);
        } catch (ZipException | EOFException damaged) {
            // a damaged record is exported as far as it can be read, and the verification names it
            if (isRemoved(name)) {
                throw new IOException("The clean-up removed " + name + " during the export. Export again.", damaged);
            }
        }
    }

    private boolean isRemoved(String name) {
        return SealedFiles.runIn(name).filter(rows::isRemoved).isPresent();
    }
}
