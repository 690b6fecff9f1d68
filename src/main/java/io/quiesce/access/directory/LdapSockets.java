package io.quiesce.access.directory;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocketFactory;

/** Makes the TLS sockets for LDAP. It is public only for JNDI, which takes a class name in place of a factory. */
public final class LdapSockets extends SSLSocketFactory {

    private static final ThreadLocal<LdapSockets> CONNECTING = new ThreadLocal<>();

    private final SSLSocketFactory tls;
    private final Duration timeout;

    LdapSockets(SSLSocketFactory tls, Duration timeout) {
        this.tls = tls;
        this.timeout = timeout;
    }

    /** JNDI calls this while it connects to {@code ldaps://}. */
    public static SocketFactory getDefault() {
        return Objects.requireNonNull(CONNECTING.get(), "no connection is being opened");
    }

    <T> T use(Supplier<T> connect) {
        CONNECTING.set(this);
        try {
            return connect.get();
        } finally {
            CONNECTING.remove();
        }
    }

    /** For StartTLS, whose handshake has no timeout in JNDI. */
    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
        plain.setSoTimeout((int) timeout.toMillis());
        return tls.createSocket(plain, host, port, autoClose);
    }

    @Override
    public Socket createSocket() throws IOException {
        return tls.createSocket();
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return tls.createSocket(host, port);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return tls.createSocket(host, port, local, localPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return tls.createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return tls.createSocket(host, port, local, localPort);
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return tls.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return tls.getSupportedCipherSuites();
    }
}
