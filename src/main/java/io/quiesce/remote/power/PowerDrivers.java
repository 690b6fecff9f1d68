package io.quiesce.remote.power;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult;
import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.Bmc.Ipmi;
import io.quiesce.inventory.Bmc.Redfish;
import io.quiesce.inventory.Bmc.WakeOnLan;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SshAccess;
import io.quiesce.remote.secrets.SecretFetcher;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** Creates each node's {@link PowerDriver} from its entry in the inventory. Thread-safe; sends nothing by itself. */
public final class PowerDrivers {

    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final Duration REQUEST = Duration.ofSeconds(10);
    private static final String IPMITOOL = "ipmitool";

    private final SecretFetcher secrets;
    private final ManagementHosts hosts;
    private final Duration connect;
    private final Duration request;
    private final String ipmitool;
    private final BooleanSupplier maySendChanges;

    /** One client per certificate file. Clients are reused because each holds threads and connections. */
    private final Map<Optional<Path>, HttpClient> clients = new ConcurrentHashMap<>();

    /**
     * Uses the default timeouts: 5 s to connect, and 10 s for one query to a Redfish BMC.
     *
     * @param environment the environment variables, for passwords that the inventory takes from a variable
     * @param hosts runs {@code ipmitool} for BMCs that are reachable only from a management host
     * @param maySendChanges checked just before each switch request. An engine that stalled for long is presumed dead, and
     *     another engine may have switched the node off and on since.
     */
    public PowerDrivers(Map<String, String> environment, ManagementHosts hosts, BooleanSupplier maySendChanges) {
        this(environment, hosts, CONNECT, REQUEST, IPMITOOL, maySendChanges);
    }

    /**
     * @param connect the timeout for connecting
     * @param request the timeout for one query, from connecting to the last byte of the response
     * @param ipmitool the name or path of the program on this host
     */
    PowerDrivers(
            Map<String, String> environment,
            ManagementHosts hosts,
            Duration connect,
            Duration request,
            String ipmitool,
            BooleanSupplier maySendChanges) {
        this.secrets = new SecretFetcher(environment);
        this.hosts = hosts;
        this.connect = connect;
        this.request = request;
        this.ipmitool = ipmitool;
        this.maySendChanges = maySendChanges;
    }

    PowerDriver driverFor(Node node) {
        Bmc power = node.power().orElseGet(Bmc.PowerButton::new);
        if (power instanceof Redfish redfish) {
            return new RedfishSystem(redfish, secrets, client(redfish.certificate()), request, maySendChanges);
        }
        if (power instanceof Ipmi ipmi) {
            PowerDriver driver = new IpmiDriver(ipmi, secrets, ipmitool(ipmi, node.ssh()), System::nanoTime);
            return afterFetching(ipmi.password(), unlessOvertaken(driver));
        }
        if (power instanceof WakeOnLan packet) {
            return unlessOvertaken(new MagicPacket(packet));
        }
        String why = node.name() + " has no usable BMC: check the node and press its power button";
        return (request, id, limit) -> PowerRequestException.refused(why).result();
    }

    /**
     * Fetches the password first, so that it is cached. A slow secret store must not delay a request after this engine
     * has checked that it may still send changes.
     */
    private PowerDriver afterFetching(SecretSource password, PowerDriver driver) {
        return (request, id, limit) -> {
            try {
                Secret.read(password, secrets);
            } catch (PowerRequestException e) {
                return e.result();
            }
            return driver.ask(request, id, limit);
        };
    }

    private PowerDriver unlessOvertaken(PowerDriver driver) {
        return (request, id, limit) -> request.isReadOnly() || maySendChanges.getAsBoolean()
                ? driver.ask(request, id, limit)
                : PowerRequestException.overtaken().result();
    }

    private Ipmitool ipmitool(Ipmi ipmi, SshAccess like) {
        return ipmi.through()
                .<Ipmitool>map(host -> new RemoteIpmitool(hosts, host, like))
                .orElseGet(() -> new LocalIpmitool(ipmitool));
    }

    private HttpClient client(Optional<Path> certificate) {
        return clients.computeIfAbsent(certificate, file -> {
            HttpClient.Builder builder = HttpClient.newBuilder()
                    .connectTimeout(connect)
                    // a proxy set for the JVM, for example by -Dhttps.proxyHost, must not carry traffic to BMCs
                    .proxy(HttpClient.Builder.NO_PROXY)
                    // BMCs speak HTTP/1.1, and an offer of HTTP/2 confuses some
                    .version(HttpClient.Version.HTTP_1_1)
                    // RedfishService checks redirects itself, so that the password never goes to another host
                    .followRedirects(HttpClient.Redirect.NEVER);
            file.map(TrustedCertificates::context).ifPresent(builder::sslContext);
            return builder.build();
        });
    }

    /**
     * {@code ipmitool} on a management host.
     *
     * <p>The password is sent on standard input, because every user of the host can see arguments.
     * {@code IPMITOOL_PASSWORD} is unset because it would override {@code IPMI_PASSWORD}.
     */
    private record RemoteIpmitool(ManagementHosts hosts, JumpHost host, SshAccess like) implements Ipmitool {

        private static final String WITH_PASSWORD = "unset IPMITOOL_PASSWORD; IPMI_PASSWORD=$(cat) ";

        @Override
        public CommandResult run(String id, List<String> arguments, Secret password, Duration limit) {
            String line = WITH_PASSWORD + CommandLine.build("ipmitool", arguments);
            return hosts.run(host, like, Command.readOnly(id, line, limit).withInput(password.revealed()));
        }

        @Override
        public String toString() {
            return "the management host " + host.host();
        }
    }
}
