package io.quiesce.inventory;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How a node is switched on: by its BMC, or else by Wake-on-LAN or by hand. Only a real BMC can also read the power
 * state and cut the power.
 */
public sealed interface Bmc {

    /** Returns the BMC's address for display; empty if there is none. Equal values mean the same BMC. */
    default Optional<String> bmcAddress() {
        return Optional.empty();
    }

    /**
     * The node's BMC, reached over HTTPS.
     *
     * @param url the BMC's root, without {@code /redfish/v1}
     * @param system the id of the system, if the BMC has more than one
     * @param certificate a PEM file with the BMC's certificate or its CA, if the default trust store lacks it
     */
    record Redfish(
            URI url,
            String user,
            SecretSource password,
            Optional<String> system,
            Optional<Path> certificate,
            RedfishLogin login)
            implements Bmc {

        @Override
        public Optional<String> bmcAddress() {
            return Optional.of(url + system.map(id -> " (system " + id + ")").orElse(""));
        }
    }

    /**
     * The node's BMC, reached with {@code ipmitool}.
     *
     * @param address the BMC's host name or IP address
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
            implements Bmc {

        @Override
        public Optional<String> bmcAddress() {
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
    record WakeOnLan(String mac, String broadcast, int port) implements Bmc {

        /** The broadcast address of the local network segment. */
        public static final String EVERYBODY = "255.255.255.255";

        /** The port of the discard service. No listener is needed, and the network card ignores the port. */
        public static final int DISCARD = 9;
    }

    /** A person goes and presses the button. */
    record PowerButton() implements Bmc {}
}
