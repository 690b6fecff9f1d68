package io.quiesce.remote.ssh;

import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SshOptions;
import io.quiesce.inventory.SshOptions.LoginKeys;
import io.quiesce.remote.secrets.SecretFetcher;
import io.quiesce.remote.secrets.SecretUnavailableException;
import io.quiesce.remote.ssh.KeyFault.Cause;
import io.quiesce.remote.ssh.KeyFile.Unlocked;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The private keys in use. Thread-safe.
 *
 * <p>A key is decrypted once, and again only when its file changes. So logins still work if the secret store with its
 * passphrase goes down.
 */
public final class Keyring {

    private record KeyName(Path file, Optional<SecretSource> passphrase) {}

    private final Map<String, String> environment;
    private final SecretFetcher secrets;
    private final Clock clock;
    private final Map<KeyName, LastUnlock> unlocked = new ConcurrentHashMap<>();

    public Keyring() {
        this(System.getenv(), Clock.systemUTC());
    }

    Keyring(Map<String, String> environment, Clock clock) {
        this.environment = environment;
        this.secrets = new SecretFetcher(environment);
        this.clock = clock;
    }

    /** Reads the keys of all nodes, jump hosts and management hosts. Opens no connection but to agents. */
    public List<KeyFault> faults(Inventory inventory) {
        return inventory.clusters().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .flatMap(Keyring::options)
                .map(SshOptions::keys)
                .distinct()
                .flatMap(keys -> offers(keys).faults().stream())
                .distinct()
                .toList();
    }

    private static Stream<SshOptions> options(Node node) {
        Optional<JumpHost> management =
                node.power().flatMap(power -> power instanceof Bmc.Ipmi ipmi ? ipmi.through() : Optional.empty());
        Stream<SshOptions> others = Stream.concat(node.ssh().jump().stream(), management.stream())
                .flatMap(JumpHost::chain)
                .flatMap(host -> host.options().stream());
        return Stream.concat(Stream.of(node.ssh().options()), others);
    }

    /** Returns the keys to offer at a login. An interrupt is reported as a key fault, and its flag stays set. */
    public KeyOffers offers(LoginKeys keys) {
        OfferList list = new OfferList(clock.instant());
        keys.agent().ifPresent(setting -> list.loadAgentKeys(setting, environment));
        for (Path file : keys.identities()) {
            try {
                KeyFile read = new KeyFile(file);
                list.addFile(
                        file,
                        unlocked.computeIfAbsent(new KeyName(file, keys.passphrase()), LastUnlock::new)
                                .getOrUnlock(read));
            } catch (UnusableKeyException e) {
                list.addFromAgent(file, e.fault());
            }
        }
        keys.certificates().forEach(list::addCertificate);
        if (!keys.identitiesOnly()) {
            list.addRestOfAgent();
        }
        return list.offers();
    }

    /** The cached result of decrypting one key file. Concurrent callers wait, since decrypting is slow by design. */
    private final class LastUnlock {

        private final KeyName name;
        private final ReentrantLock lock = new ReentrantLock();
        private @Nullable KeyFile file;
        private @Nullable Unlocked key;
        private @Nullable UnusableKeyException failure;
        private String tried = "";

        LastUnlock(KeyName name) {
            this.name = name;
        }

        Unlocked getOrUnlock(KeyFile read) throws UnusableKeyException {
            try {
                lock.lockInterruptibly();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new UnusableKeyException(
                        Cause.UNREADABLE, KeyFile.subject(name.file()), "was not read: interrupted");
            }
            try {
                return unlock(read);
            } finally {
                lock.unlock();
            }
        }

        private Unlocked unlock(KeyFile read) throws UnusableKeyException {
            if (file == null || !file.hasSameText(read)) {
                file = read;
                key = null;
                failure = null;
            }
            if (key != null) {
                return key;
            }
            String passphrase = read.isEncrypted() ? passphrase() : "";
            if (failure != null && passphrase.equals(tried)) {
                throw failure;
            }
            try {
                key = read.unlock(passphrase);
                return key;
            } catch (UnusableKeyException e) {
                failure = e;
                tried = passphrase;
                throw e;
            }
        }

        private String passphrase() throws UnusableKeyException {
            String subject = KeyFile.subject(name.file());
            if (name.passphrase().isEmpty()) {
                throw new UnusableKeyException(
                        Cause.ENCRYPTED, subject, "is encrypted: it has a passphrase, and the inventory names none");
            }
            try {
                return secrets.fetchFirstLine(name.passphrase().get(), "passphrase");
            } catch (SecretUnavailableException e) {
                throw new UnusableKeyException(Cause.ENCRYPTED, subject, "is encrypted, and " + e.why());
            }
        }
    }
}
