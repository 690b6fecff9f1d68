package io.quiesce.inventory;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How Quiesce connects to one SSH server. None of the files need exist.
 *
 * @param knownHosts the files of trusted host keys, at least one; new keys belong in the first
 * @param hostKeyAlias the name under which they list the server, in place of its address and port
 * @param algorithms limits on the algorithms, each written as in ssh_config
 */
public record SshOptions(
        LoginKeys keys,
        List<Path> knownHosts,
        Optional<String> hostKeyAlias,
        Map<AlgorithmKind, String> algorithms,
        Duration connectTimeout) {

    /**
     * The keys that are offered at a login.
     *
     * @param identities private key files; a public key file stands for that key in the agent
     * @param certificates user certificates, besides the {@code -cert.pub} file of each identity
     * @param agent the path of the agent's socket, or {@code $NAME} for a variable that holds it
     * @param identitiesOnly whether the agent's other keys are left out
     */
    public record LoginKeys(
            List<Path> identities,
            List<Path> certificates,
            Optional<SecretSource> passphrase,
            Optional<String> agent,
            boolean identitiesOnly) {

        public static final String USUAL_AGENT = "$SSH_AUTH_SOCK";

        public LoginKeys {
            identities = List.copyOf(identities);
            certificates = List.copyOf(certificates);
        }
    }

    public enum AlgorithmKind {
        KEY_EXCHANGE,
        CIPHER,
        MAC,
        HOST_KEY,
        USER_KEY
    }

    public SshOptions {
        knownHosts = List.copyOf(knownHosts);
        algorithms = Map.copyOf(algorithms);
    }

    /** One key without a passphrase, and one file of host keys. */
    public SshOptions(Path identity, Path knownHosts, Duration connectTimeout) {
        this(
                new LoginKeys(List.of(identity), List.of(), Optional.empty(), Optional.empty(), false),
                List.of(knownHosts),
                Optional.empty(),
                Map.of(),
                connectTimeout);
    }

    /** These options for another server, to which the alias does not apply. */
    public SshOptions withoutAlias() {
        return new SshOptions(keys, knownHosts, Optional.empty(), algorithms, connectTimeout);
    }
}
