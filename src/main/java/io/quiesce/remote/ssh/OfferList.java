package io.quiesce.remote.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import io.quiesce.remote.ssh.KeyFault.Cause;
import io.quiesce.remote.ssh.KeyFile.Unlocked;
import io.quiesce.remote.ssh.KeyOffers.KeyOffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Collects the keys for one login and puts them in order.
 *
 * <p>A server allows few attempts, six by default. So named keys come before the agent's other keys, and each key
 * follows its certificates. A certificate that seems expired comes last, since our own clock may be the wrong one.
 */
final class OfferList {

    private record NamedCertificate(String subject, PublicHalf content) {}

    private static final long USER_CERTIFICATE = 1;

    private final Instant now;
    private final Map<String, KeyOffer> inAgent = new LinkedHashMap<>();
    private final Map<String, KeyOffer> keys = new LinkedHashMap<>();
    private final List<NamedCertificate> certificateFiles = new ArrayList<>();
    private final List<NamedCertificate> agentCertificates = new ArrayList<>();
    private final List<KeyFault> faults = new ArrayList<>();

    OfferList(Instant now) {
        this.now = now;
    }

    void loadAgentKeys(String agentSetting, Map<String, String> environment) {
        try {
            Agent agent = Agent.of(agentSetting, environment);
            for (PublicHalf held : agent.keys()) {
                String print = held.fingerprint();
                inAgent.putIfAbsent(print, new KeyOffer("the agent's key " + print, held.plain(), agent.signer(held)));
                if (held.certificate().isPresent()) {
                    agentCertificates.add(new NamedCertificate("the agent's certificate for " + print, held));
                }
            }
        } catch (UnusableKeyException e) {
            faults.add(e.fault());
        }
    }

    void addFile(Path file, Unlocked key) {
        keys.putIfAbsent(
                key.publicHalf().fingerprint(), new KeyOffer(KeyFile.subject(file), key.publicHalf(), key.signer()));
        addCertificateBeside(file);
    }

    /** A file that cannot be used itself may still name a key in the agent. */
    void addFromAgent(Path file, KeyFault fault) {
        Optional<KeyOffer> held =
                KeyFile.publicHalf(file).flatMap(half -> Optional.ofNullable(inAgent.get(half.fingerprint())));
        if (held.isEmpty()) {
            faults.add(fault);
            return;
        }
        addFile(file, new Unlocked(held.get().key(), held.get().signer()));
    }

    private void addCertificateBeside(Path key) {
        Path file = Path.of(key.toString().replaceFirst("\\.pub$", "") + "-cert.pub");
        if (Files.exists(file)) {
            addCertificate(file);
        }
    }

    void addCertificate(Path file) {
        String subject = "the certificate " + file;
        try {
            PublicHalf content = PublicHalf.parse(KeyFile.read(file, subject))
                    .filter(half -> half.certificate()
                            .filter(it -> it.getType() == USER_CERTIFICATE)
                            .isPresent())
                    .orElseThrow(() -> new UnusableKeyException(
                            Cause.UNREADABLE, subject, "is unreadable: not a user certificate"));
            certificateFiles.add(new NamedCertificate(subject, content));
            Optional.ofNullable(inAgent.get(content.fingerprint()))
                    .ifPresent(held -> keys.putIfAbsent(content.fingerprint(), held));
        } catch (UnusableKeyException e) {
            faults.add(e.fault());
        }
    }

    void addRestOfAgent() {
        inAgent.forEach(keys::putIfAbsent);
    }

    KeyOffers offers() {
        List<KeyOffer> offers = new ArrayList<>();
        List<KeyOffer> outdated = new ArrayList<>();
        keys.forEach((print, key) -> {
            for (NamedCertificate certificate : certificatesOf(print)) {
                Optional<String> lapse = certificate.content().certificate().flatMap(this::lapse);
                lapse.ifPresent(detail -> faults.add(new KeyFault(Cause.EXPIRED, certificate.subject(), detail)));
                (lapse.isEmpty() ? offers : outdated)
                        .add(new KeyOffer(certificate.subject(), certificate.content(), key.signer()));
            }
            offers.add(key);
        });
        offers.addAll(outdated);
        certificateFiles.stream()
                .filter(certificate -> !keys.containsKey(certificate.content().fingerprint()))
                .forEach(certificate -> faults.add(
                        new KeyFault(Cause.UNREADABLE, certificate.subject(), "belongs to none of the usable keys")));
        if (offers.isEmpty() && faults.isEmpty()) {
            faults.add(new KeyFault(Cause.UNREADABLE, "a key", "is missing: IdentityFile names none"));
        }
        return new KeyOffers(offers, List.copyOf(faults));
    }

    /** ssh-add loads the certificate beside a key, so the same one may be in both places. */
    private List<NamedCertificate> certificatesOf(String fingerprint) {
        List<NamedCertificate> found = new ArrayList<>();
        for (List<NamedCertificate> source : List.of(certificateFiles, agentCertificates)) {
            for (NamedCertificate one : source) {
                byte[] blob = one.content().blob();
                if (one.content().fingerprint().equals(fingerprint)
                        && found.stream()
                                .noneMatch(
                                        other -> Arrays.equals(other.content().blob(), blob))) {
                    found.add(one);
                }
            }
        }
        return found;
    }

    private Optional<String> lapse(Certificate<?> certificate) {
        Instant from = certificate.getValidAfter().toInstant();
        Instant until = certificate.getValidBefore().toInstant();
        if (now.isBefore(from)) {
            return Optional.of("is not valid before " + from);
        }
        return now.isBefore(until) ? Optional.empty() : Optional.of("expired at " + until);
    }
}
