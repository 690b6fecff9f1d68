package io.quiesce.app.start;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Objects;
import org.springframework.boot.web.server.ConfigurableWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.stereotype.Component;

/** Keeps the server on loopback unless {@code server.address} says otherwise, since it speaks plain HTTP. */
@Component
final class ListenAddress implements WebServerFactoryCustomizer<ConfigurableWebServerFactory> {

    private final InetAddress address;

    ListenAddress(ServerProperties server) {
        this.address = Objects.requireNonNullElse(server.getAddress(), InetAddress.getLoopbackAddress());
    }

    @Override
    public void customize(ConfigurableWebServerFactory factory) {
        factory.setAddress(address);
    }

    /** The host of a URL under which this machine reaches the server. */
    String host() {
        if (address.isAnyLocalAddress() || address.equals(InetAddress.getLoopbackAddress())) {
            return "localhost";
        }
        return address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
    }

    String sentence() {
        if (address.isLoopbackAddress()) {
            return "It listens on %s, so only this machine can reach it.".formatted(address.getHostAddress());
        }
        return "It listens on %s, where other machines can reach it."
                .formatted(address.isAnyLocalAddress() ? "all addresses" : address.getHostAddress());
    }
}
