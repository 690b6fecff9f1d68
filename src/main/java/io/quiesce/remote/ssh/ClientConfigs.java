package io.quiesce.remote.ssh;

import io.quiesce.core.basics.Wildcards;
import io.quiesce.inventory.SshOptions.AlgorithmKind;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import net.schmizz.keepalive.KeepAliveProvider;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.DefaultConfig;
import net.schmizz.sshj.SecurityProfile;
import net.schmizz.sshj.common.Factory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/** The configurations of sshj. Connections share them: building one costs more time and memory than a connection. */
final class ClientConfigs {

    private final Map<Map<AlgorithmKind, String>, Config> byLimits = new ConcurrentHashMap<>();

    ClientConfigs() {
        // the first one loads the cryptography, which must not count against a connection's timeout
        configFor(Map.of());
    }

    Config configFor(Map<AlgorithmKind, String> limits) {
        return byLimits.computeIfAbsent(limits, ClientConfigs::config);
    }

    /**
     * Whether an algorithm list in the syntax of ssh_config allows an algorithm. A list that starts with {@code +} or
     * {@code ^} allows all, since the old algorithms are offered anyway.
     */
    static boolean allows(@Nullable String limit, String algorithm) {
        if (limit == null || limit.startsWith("+") || limit.startsWith("^")) {
            return true;
        }
        boolean removes = limit.startsWith("-");
        return removes
                != Wildcards.match(List.of(limit.substring(removes ? 1 : 0).split(",")), algorithm);
    }

    private static Config config(Map<AlgorithmKind, String> limits) {
        // storage runs on old systems, whose sshd may know only ssh-rsa and SHA-1
        DefaultConfig config = new DefaultConfig(SecurityProfile.LEGACY);
        config.setKeepAliveProvider(KeepAliveProvider.KEEP_ALIVE);
        // HostKeyCheck does this: sshj knows no HostKeyAlias, and cannot fall back to a known plain key
        config.setVerifyHostKeyCertificates(false);
        config.setKeyExchangeFactories(
                allowed(config.getKeyExchangeFactories(), limits.get(AlgorithmKind.KEY_EXCHANGE)));
        config.setCipherFactories(allowed(config.getCipherFactories(), limits.get(AlgorithmKind.CIPHER)));
        config.setMACFactories(allowed(config.getMACFactories(), limits.get(AlgorithmKind.MAC)));
        config.setKeyAlgorithms(allowed(config.getKeyAlgorithms(), limits.get(AlgorithmKind.HOST_KEY)));
        // sshj logs every dropped connection as an error, but the command results already report it
        if (!LoggerFactory.getLogger("net.schmizz").isTraceEnabled()) {
            config.setLoggerFactory(new Silence());
        }
        return config;
    }

    private static <T> List<Factory.Named<T>> allowed(List<Factory.Named<T>> all, @Nullable String limit) {
        return all.stream().filter(one -> allows(limit, one.getName())).toList();
    }

    private static final class Silence implements net.schmizz.sshj.common.LoggerFactory {
        @Override
        public Logger getLogger(String name) {
            return NOPLogger.NOP_LOGGER;
        }

        @Override
        public Logger getLogger(Class<?> type) {
            return NOPLogger.NOP_LOGGER;
        }
    }
}
