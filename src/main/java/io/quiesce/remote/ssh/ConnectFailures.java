package io.quiesce.remote.ssh;

import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.inventory.SshOptions.AlgorithmKind;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.DisconnectReason;
import net.schmizz.sshj.common.SSHException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out from the exceptions of sshj why a connection failed. */
final class ConnectFailures {

    private static final Logger log = LoggerFactory.getLogger(Connector.class);

    /** sshj names the kind of algorithm, and then lists ours, the best first. */
    /** Captures our first algorithm after the post-quantum one, which only recent servers could enable. */
    private static final Pattern NO_SETTLEMENT =
            Pattern.compile("settlement of \\w*?(KeyExchange|HostKey|Cipher|MAC)\\w*: \\[(?:mlkem[^,]*, )?([^,\\]]+)");

    /** The keyword is the same in ssh_config and sshd_config. */
    private record AlgorithmSetting(AlgorithmKind kind, String keyword) {}

    private static final Map<String, AlgorithmSetting> SETTINGS = Map.of(
            "KeyExchange", new AlgorithmSetting(AlgorithmKind.KEY_EXCHANGE, "KexAlgorithms"),
            "HostKey", new AlgorithmSetting(AlgorithmKind.HOST_KEY, "HostKeyAlgorithms"),
            "Cipher", new AlgorithmSetting(AlgorithmKind.CIPHER, "Ciphers"),
            "MAC", new AlgorithmSetting(AlgorithmKind.MAC, "MACs"));

    private ConnectFailures() {}

    static NotConnectedException explain(
            Endpoint endpoint, SSHClient client, HostKeyCheck hostKey, boolean givenUp, Exception e)
            throws InterruptedException {
        NotStarted refusal = hostKey.refusal();
        if (refusal != null) {
            if (refusal.reason() == Reason.HOST_KEY_CHANGED) {
                log.warn("{}", refusal.why());
            }
            return new NotConnectedException(refusal, hostKey.unknown(endpoint.isJumpHost()), e);
        }
        if (e instanceof LoginRefusedException) {
            String why = "%s refused the login of '%s': %s".formatted(endpoint, endpoint.user(), message(e));
            return new NotConnectedException(Reason.LOGIN_REFUSED, why, e);
        }
        throwIfInterrupt(e);
        Matcher algorithms = NO_SETTLEMENT.matcher(message(e));
        if (algorithms.find()) {
            AlgorithmSetting setting = Objects.requireNonNull(SETTINGS.get(algorithms.group(1)));
            String limit = endpoint.options().algorithms().get(setting.kind());
            String advice = limit == null
                    ? "enable %s in its sshd_config".formatted(algorithms.group(2))
                    : "the inventory's ssh_config limits them to " + limit;
            String why = "%s and Quiesce have no %s in common; %s".formatted(endpoint, setting.keyword(), advice);
            return new NotConnectedException(Reason.NO_ALGORITHM, why, e);
        }
        Reason reason = reason(client, givenUp, e);
        String what = switch (reason) {
            case REFUSED -> "%s refuses connections: nothing listens on its SSH port";
            case LOGIN_REFUSED -> "%s refused the login of '" + endpoint.user().replace("%", "%%") + "'";
            case THROTTLED ->
                "%s is running, but its sshd rejects Quiesce because of PerSourcePenalties or MaxStartups";
            case UNREACHABLE -> "%s cannot be reached";
            case SILENT -> "%s accepts connections but does not respond";
            case NO_WAY -> "%s cannot be contacted: its name does not resolve";
            default -> "the connection to %s broke before the login was complete";
        };
        return new NotConnectedException(reason, what.formatted(endpoint) + " (" + message(e) + ")", e);
    }

    private static Reason reason(SSHClient client, boolean givenUp, Exception e) {
        if (e instanceof SSHException ssh
                && ssh.getDisconnectReason() == DisconnectReason.NO_MORE_AUTH_METHODS_AVAILABLE) {
            return Reason.LOGIN_REFUSED;
        }
        Reason ofNetwork = networkReason(client, e);
        if (ofNetwork != null) {
            return ofNetwork;
        }
        if (givenUp && isAccepted(client)) {
            return Reason.SILENT;
        }
        return Reason.BROKEN;
    }

    private static @Nullable Reason networkReason(SSHClient client, Exception e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof SocketTimeoutException) {
                return isAccepted(client) ? Reason.SILENT : Reason.UNREACHABLE;
            }
            if (cause instanceof ServerGreeting.ThrottledException) {
                return Reason.THROTTLED;
            }
            if (cause instanceof NoRouteToHostException) {
                return Reason.UNREACHABLE;
            }
            if (cause instanceof UnknownHostException) {
                // DNS may be down, which says nothing about the host
                return Reason.NO_WAY;
            }
            if (cause instanceof TimeoutException) {
                return Reason.SILENT;
            }
            if (cause instanceof ConnectException) {
                String message = message(cause).toLowerCase(Locale.ROOT);
                return message.contains("refused") ? Reason.REFUSED : Reason.UNREACHABLE;
            }
        }
        return null;
    }

    /** Whether the peer accepted the TCP connection. Always true for a tunnel, which has no socket of its own. */
    private static boolean isAccepted(SSHClient client) {
        Socket socket = client.getSocket();
        return socket == null || socket.isConnected();
    }

    /** Whether the failure was caused by an interrupt of the waiting thread. */
    static boolean isInterrupt(Throwable e) {
        return causes(e)
                .anyMatch(cause -> cause instanceof InterruptedException
                        || (cause instanceof InterruptedIOException && !(cause instanceof SocketTimeoutException)));
    }

    static Stream<Throwable> causes(Throwable e) {
        return Stream.iterate(e, Objects::nonNull, Throwable::getCause);
    }

    static void throwIfInterrupt(Exception e) throws InterruptedException {
        if (isInterrupt(e)) {
            throw (InterruptedException) new InterruptedException().initCause(e);
        }
    }

    /** Returns the exception's message, or its class name if it has no message. */
    static String message(Throwable e) {
        String message = e.getMessage();
        return message == null || message.isBlank() ? e.getClass().getSimpleName() : message;
    }
}
