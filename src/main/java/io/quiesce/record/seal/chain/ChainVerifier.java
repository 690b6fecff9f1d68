package io.quiesce.record.seal.chain;

import static io.quiesce.record.seal.chain.SealFault.Kind.ADDED;
import static io.quiesce.record.seal.chain.SealFault.Kind.CHANGED;
import static io.quiesce.record.seal.chain.SealFault.Kind.MISSING;
import static io.quiesce.record.seal.chain.SealFault.Kind.REORDERED;
import static io.quiesce.record.seal.chain.SealFault.Kind.UNKNOWN_KEY;
import static io.quiesce.record.seal.chain.SealFault.Kind.UNLINKED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/** Verifies a whole chain. Its first fault is the one at which {@code verify.sh} stops. */
public final class ChainVerifier {

    /** Ten times the longest seal. */
    private static final int MAX_SEAL_BYTES = 1_000_000;

    private final SealedFiles files;
    private final Set<Signer> trusted;
    private final List<SealFault> faults = new ArrayList<>();
    private final FileNames present = new FileNames();
    private final Set<Signer> signers = new LinkedHashSet<>();
    private final Set<String> sealedRuns = new LinkedHashSet<>();
    private final Set<String> removedRuns = new HashSet<>();
    private @Nullable Stamp head;
    private long sealsRead;
    private long events;
    private long records;

    private ChainVerifier(SealedFiles files, Set<Signer> trusted) {
        this.files = files;
        this.trusted = trusted;
    }

    /** @param expectedHash the hash of a seal that the chain must contain, which shows that its end was not cut off */
    public static Verification verify(SealedFiles files, Set<Signer> trusted, Optional<String> expectedHash)
            throws IOException {
        return new ChainVerifier(files, trusted).verify(expectedHash);
    }

    private Verification verify(Optional<String> expectedHash) throws IOException {
        boolean reached = expectedHash.isEmpty();
        long last = 0;
        try (Stream<String> names = files.names()) {
            names.forEach(this::checkName);
        }
        // an empty chain proves nothing, so seal 1 is always required
        PrimitiveIterator.OfLong numbers = LongStream.concat(
                        LongStream.of(1), present.seals().filter(number -> number > 1))
                .iterator();
        while (numbers.hasNext()) {
            long number = numbers.nextLong();
            if (number > last + 1) {
                String further = number > last + 2 ? "So are the seals up to " + (number - 1) + "." : "";
                add(new SealFault(MISSING, "seal " + (last + 1), further));
            }
            checkSeal(number);
            reached |= head != null && expectedHash.equals(Optional.of(head.hash()));
            last = number;
        }
        if (!reached) {
            add(new SealFault(MISSING, "the expected seal", "The end of the chain was cut off or replaced."));
        }
        checkRuns(sealsRead == last);
        List<String> keys = signers.stream().map(Signer::fingerprint).toList();
        return new Verification(faults, head, events, records, removedRuns.size(), keys);
    }

    private void checkName(String name) {
        boolean known = SealedFiles.numberIn(name).isPresent()
                || SealedFiles.runIn(name).isPresent()
                || name.equals(SealedFiles.SIGNERS)
                || name.equals(SealedFiles.SCRIPT);
        // an archive can hold a name twice, and each program may pick a different entry
        if (!known || !present.add(name)) {
            add(new SealFault(ADDED, file(name)));
        }
    }

    /** Names a file in a way that is safe to print. */
    static String file(String name) {
        return "file " + name.substring(0, Math.min(name.length(), 100)).replaceAll("[^!-~]", "?");
    }

    private void checkSeal(long number) throws IOException {
        String subject = "seal " + number;
        if (!present.contains(SealedFiles.seal(number)) || !present.contains(SealedFiles.signature(number))) {
            add(new SealFault(MISSING, subject));
            return;
        }
        byte[] text = read(SealedFiles.seal(number));
        Optional<Signer> signer =
                SshSignature.signerOf(text, new String(read(SealedFiles.signature(number)), ISO_8859_1));
        Optional<Seal> parsed = Seal.parse(new String(text, ISO_8859_1));
        if (signer.isEmpty() || parsed.isEmpty()) {
            add(new SealFault(CHANGED, subject));
            return;
        }
        Seal seal = parsed.get();
        if (signers.add(signer.get()) && !trusted.contains(signer.get())) {
            String detail = "The key is %s, and the seal names the engine %s."
                    .formatted(signer.get().fingerprint(), seal.engine());
            add(new SealFault(UNKNOWN_KEY, subject, detail));
        }
        if (seal.number() != number) {
            add(new SealFault(REORDERED, subject));
            return;
        }
        if (!follows(seal)) {
            add(new SealFault(UNLINKED, subject));
        }
        head = new Stamp(number, seal.time(), DigestUtils.sha256Hex(text));
        sealsRead++;
        checkEvents(seal);
        checkRecords(seal);
    }

    /** Whether the seal links to its predecessor. An unreadable predecessor passes, because it is already reported. */
    private boolean follows(Seal seal) {
        if (seal.number() == 1) {
            return seal.previous().equals(Seal.NO_PREVIOUS);
        }
        return head == null || head.number() != seal.number() - 1 || head.hash().equals(seal.previous());
    }

    private void checkEvents(Seal seal) throws IOException {
        String name = SealedFiles.events(seal.number());
        events += seal.events().size();
        if (!present.contains(name)) {
            add(new SealFault(MISSING, "file " + name));
        } else if (!hasHash(name, seal.eventsHash())) {
            try (InputStream in = files.open(name)) {
                EventLines.differences(seal, in).forEach(this::add);
            } catch (ZipException | EOFException damaged) {
                add(new SealFault(CHANGED, "file " + name));
            }
        }
    }

    private void checkRecords(Seal seal) throws IOException {
        removedRuns.addAll(seal.removed());
        for (Seal.Entry record : seal.records()) {
            sealedRuns.add(record.name());
            String name = SealedFiles.record(record.name());
            if (present.contains(name)) {
                records++;
                if (!hasHash(name, record.hash())) {
                    add(new SealFault(CHANGED, recordOf(record.name())));
                }
            }
        }
    }

    /** @param allSealsRead if not, a record may belong to a seal that is lost */
    private void checkRuns(boolean allSealsRead) {
        sealedRuns.stream()
                .filter(run -> !present.contains(SealedFiles.record(run)) && !removedRuns.contains(run))
                .forEach(run -> add(new SealFault(MISSING, recordOf(run))));
        present.runs()
                .filter(run -> allSealsRead && !sealedRuns.contains(run))
                .forEach(run -> add(new SealFault(ADDED, recordOf(run))));
    }

    private static String recordOf(String run) {
        return "the record of run " + run;
    }

    private boolean hasHash(String name, String hash) throws IOException {
        try (DigestInputStream in = new DigestInputStream(files.open(name), DigestUtils.getSha256Digest())) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest()).equals(hash);
        } catch (ZipException | EOFException damaged) {
            return false;
        }
    }

    private byte[] read(String name) throws IOException {
        try (InputStream in = files.open(name)) {
            return in.readNBytes(MAX_SEAL_BYTES);
        } catch (ZipException | EOFException damaged) {
            return new byte[0];
        }
    }

    private void add(SealFault fault) {
        if (faults.size() < Verification.MAX_FAULTS) {
            faults.add(fault);
        }
    }
}
