package io.quiesce.remote.ssh;

import io.quiesce.remote.ssh.KeyFault.Cause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.Service;
import net.schmizz.sshj.connection.ConnectionException;

/** The keys for one login in their order, and the faults of those that cannot be offered. */
public final class KeyOffers {

    record KeyOffer(String subject, PublicHalf key, Signer signer) {}

    private record KeyAttempt(KeyOffer offer, String signature, boolean isFallback) {}

    private static final int MAX_SIGNATURES = 3;

    private final List<KeyOffer> offers;
    private final List<KeyFault> faults;

    KeyOffers(List<KeyOffer> offers, List<KeyFault> faults) {
        this.offers = offers;
        this.faults = faults;
    }

    public List<KeyFault> faults() {
        return faults;
    }

    /** @throws LoginRefusedException if there is nothing to offer */
    public void requireOne() throws LoginRefusedException {
        if (offers.isEmpty()) {
            throw new LoginRefusedException(faults, "");
        }
    }

    /**
     * Offers the keys until the server accepts one.
     *
     * @param isAllowed whether an algorithm may be used
     * @throws LoginRefusedException if it accepts none
     */
    public void logIn(SSHClient client, String user, Predicate<String> isAllowed) throws IOException {
        Set<KeyFault> found = new LinkedHashSet<>(faults);
        List<KeyAttempt> attempts =
                attempts(String.valueOf(client.getTransport().getServerVersion()), isAllowed);
        for (KeyAttempt attempt : attempts) {
            KeyLogin method = new KeyLogin(attempt.offer(), attempt.signature());
            KeyFault refusal = new KeyFault(Cause.REFUSED, attempt.offer().subject(), "was refused");
            try {
                if (isAccepted(client, user, method)) {
                    return;
                }
            } catch (IOException e) {
                if (isLimitOfAttempts(e)) {
                    found.add(refusal);
                    long untried = attempts.stream()
                            .skip(attempts.indexOf(attempt) + 1L)
                            .filter(later -> !later.isFallback())
                            .count();
                    throw new LoginRefusedException(found, untried == 0 ? "" : tooMany(untried));
                }
                if (method.fault().isEmpty()) {
                    throw e;
                }
            }
            Collection<String> methods = client.getUserAuth().getAllowedMethods();
            if (!methods.isEmpty() && !methods.contains(method.getName())) {
                String asked = KeyFault.printable(String.join(" or ", methods));
                throw new LoginRefusedException(faults, "it asks for %s, and Quiesce has only keys".formatted(asked));
            }
            found.add(method.fault().orElse(refusal));
        }
        throw new LoginRefusedException(
                found, attempts.isEmpty() ? "PubkeyAcceptedAlgorithms allows none of the keys" : "");
    }

    /**
     * The server limits the attempts, so all keys are tried before an RSA key is retried with an older signature
     * algorithm.
     */
    private List<KeyAttempt> attempts(String serverVersion, Predicate<String> isAllowed) {
        List<KeyAttempt> attempts = new ArrayList<>();
        for (int round = 0; round < MAX_SIGNATURES; round++) {
            for (KeyOffer offer : offers) {
                List<String> signatures = offer.key().signaturesFor(serverVersion).stream()
                        .filter(signature -> isAllowed.test(offer.key().algorithm(signature)))
                        .toList();
                if (round < signatures.size()) {
                    attempts.add(new KeyAttempt(offer, signatures.get(round), round > 0));
                }
            }
        }
        return attempts;
    }

    private static boolean isAccepted(SSHClient client, String user, KeyLogin method) throws IOException {
        if (!client.getTransport().isRunning()) {
            throw new ConnectionException("the connection broke before the login");
        }
        method.setLoggerFactory(client.getTransport().getConfig().getLoggerFactory());
        return client.getUserAuth()
                .authenticate(
                        user,
                        (Service) client.getConnection(),
                        method,
                        client.getTransport().getTimeoutMs());
    }

    /**
     * Whether MaxAuthTries was exceeded. OpenSSH reports that as a protocol error, so only the message identifies it.
     */
    private static boolean isLimitOfAttempts(IOException e) {
        return Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> String.valueOf(cause.getMessage()).contains("Too many authentication failures"));
    }

    private static String tooMany(long untried) {
        return "its MaxAuthTries left %d more untried: name the right key as the identity".formatted(untried);
    }
}
