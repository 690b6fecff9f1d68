package io.quiesce.inventory;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/** The means to switch a node on. Only a management controller can also read and cut its power. */
public sealed interface PowerControl {

    /** Returns the controller's address for display; empty if there is none. Equal values mean the same controller. */
    default Optional<String> controller() {
        return Optional.empty();
    }

    /**
     * The node's management controller, reached over HTTPS.
     *
     * @param url the controller's root, without {@code /redfish/v1}
     * @param system the id of the system, if the controller has more than one
     * @param certificate a PEM file with the controller's certificate or its CA, if the default trust store lacks it
     */
    record Redfish(
            URI url,
            String user,
            SecretSource password,
            Optional<String> system,
            Optional<Path> certificate,
            RedfishLogin login)
            implements PowerControl {

        @Override
        public Optional<String> controller() {
            return Optional.of(url + system.map(id -> " (system " + id + ")").orElse(""));
        }
    }

    /**
     * The node's management controller, reached with {@code ipmitool}.
     *
     * @param address the controller's host name or IP address
     * @param cipherSuite the number that {@code ipmitool -C} takes, 0 to 17
     * @param through the host on which {@code ipmitool} runs; empty for the engine's host
     */
    record Ipmi(
            String address,
            String user,
            SecretSource password,
            int cipherSuite,
            IpmiPrivilege privilege,
            Optional<JumpHost> through)
            implements PowerControl {

        @Override
        public Optional<String> controller() {
            return Optional.of(
                    address + through.map(host -> " behind " + host.host()).orElse(""));
        }
    }

    /**
     * A magic packet: switches on only.
     *
     * @param mac six pairs of hexadecimal digits with colons, in lower case
     * @param broadcast the IPv4 address to which it is sent
     * @param port the UDP port to which it is sent
     */
    record WakeOnLan(String mac, String broadcast, int port) implements PowerControl {

        /** The broadcast address of the local network segment. */
        public static final String EVERYBODY = "255.255.255.255";

        /** The port of the discard service. No listener is needed, and the network card ignores the port. */
        public static final int DISCARD = 9;
    }

    /** A person goes and presses the button. */
    record PowerButton() implements PowerControl {}
}
