package io.quiesce.inventory.yaml;

import io.quiesce.inventory.Address;
import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.Bmc.WakeOnLan;
import io.quiesce.inventory.IpmiPrivilege;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.RedfishLogin;
import io.quiesce.inventory.SecretSource;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.MappingNode;

/** Reads how one node is switched on and off. */
final class PowerReader {

    private static final String[] KINDS = {"redfish", "ipmi", "wake-on-lan", "by-hand"};
    private static final String ONE_KIND = "exactly one of " + String.join(", ", KINDS);
    private static final String URL =
            "https://host or https://host:port without user and password (http only for localhost)";

    /** Every current BMC offers cipher suite 17; old ones use 3. */
    private static final int DEFAULT_CIPHER_SUITE = 17;

    private final Grammar grammar;

    PowerReader(Grammar grammar) {
        this.grammar = grammar;
    }

    Optional<Bmc> read(YamlValue at) {
        if (at.scalar().filter("by-hand"::equals).isPresent()) {
            return Optional.of(new Bmc.PowerButton());
        }
        Fields kinds = at.fields(KINDS);
        List<String> given = Stream.of(KINDS).filter(kinds::has).toList();
        if (given.size() != 1) {
            if (at.node() instanceof MappingNode) {
                at.reportFault(given.isEmpty() ? "none" : String.join(" and ", given), ONE_KIND);
            }
            return Optional.empty();
        }
        String kind = given.get(0);
        return kind.equals("by-hand")
                ? byHand(kinds)
                : kinds.require(kind, "a map with its settings").flatMap(settings -> readKind(kind, settings));
    }

    private Optional<Bmc> readKind(String kind, YamlValue at) {
        return switch (kind) {
            case "redfish" -> redfish(at);
            case "ipmi" -> ipmi(at);
            default -> wakeOnLan(at);
        };
    }

    private static Optional<Bmc> byHand(Fields kinds) {
        kinds.get("by-hand").ifPresent(extra -> extra.reportFault("nothing under it: write power: by-hand"));
        return Optional.of(new Bmc.PowerButton());
    }

    private Optional<Bmc> redfish(YamlValue at) {
        Fields fields = at.fields(SecretReader.withKeys("password", "url", "user", "system", "certificate", "auth"));
        Optional<URI> url = fields.require("url", URL).flatMap(PowerReader::url);
        Optional<String> user = user(fields);
        Optional<SecretSource> password = SecretReader.required(fields, "password", grammar);
        Optional<String> system = fields.get("system").flatMap(it -> it.text("the id of a system"));
        Optional<Path> certificate = fields.get("certificate").map(it -> SshLevel.file(it, grammar));
        RedfishLogin login = choice(fields, "auth", RedfishLogin.BASIC);
        if (url.isEmpty() || user.isEmpty() || password.isEmpty()) {
            return Optional.empty(); // the missing value is already reported
        }
        return Optional.of(new Bmc.Redfish(url.get(), user.get(), password.get(), system, certificate, login));
    }

    private Optional<Bmc> ipmi(YamlValue at) {
        Fields fields =
                at.fields(SecretReader.withKeys("password", "address", "user", "cipher-suite", "privilege", "through"));
        Optional<String> address = fields.readRequired("address", Grammar.ADDRESS, Grammar::address);
        Optional<String> user = user(fields);
        Optional<SecretSource> password = SecretReader.required(fields, "password", grammar);
        int cipherSuite =
                fields.get("cipher-suite").flatMap(it -> it.number(0, 17)).orElse(DEFAULT_CIPHER_SUITE);
        IpmiPrivilege privilege = choice(fields, "privilege", IpmiPrivilege.ADMINISTRATOR);
        Optional<JumpHost> through = fields.readOptional("through", Grammar.HOP, Grammar::hop);
        if (address.isEmpty() || user.isEmpty() || password.isEmpty()) {
            return Optional.empty(); // the missing value is already reported
        }
        return Optional.of(new Bmc.Ipmi(address.get(), user.get(), password.get(), cipherSuite, privilege, through));
    }

    private static Optional<Bmc> wakeOnLan(YamlValue at) {
        String expected = "six pairs of hexadecimal digits, such as 52:54:00:12:34:56";
        Fields fields = at.fields("mac", "broadcast", "port");
        String broadcast =
                fields.readOptional("broadcast", Grammar.IPV4, Grammar::ipv4).orElse(WakeOnLan.EVERYBODY);
        int port = fields.get("port").flatMap(it -> it.number(1, 65_535)).orElse(WakeOnLan.DISCARD);
        return fields.readRequired("mac", expected, Grammar::mac).map(mac -> new WakeOnLan(mac, broadcast, port));
    }

    /** Reads a constant of an enum, which the inventory writes in lower case. */
    private static <E extends Enum<E>> E choice(Fields fields, String key, E usual) {
        Map<String, E> byWord = new LinkedHashMap<>();
        EnumSet.allOf(usual.getDeclaringClass())
                .forEach(it -> byWord.put(it.name().toLowerCase(Locale.ROOT), it));
        String expected = "one of " + String.join(", ", byWord.keySet());
        return fields.readOptional(key, expected, word -> Optional.ofNullable(byWord.get(word)))
                .orElse(usual);
    }

    private static Optional<String> user(Fields fields) {
        return fields.readRequired("user", Grammar.USER, Grammar::user);
    }

    private static Optional<URI> url(YamlValue at) {
        Optional<String> text = at.scalar();
        Optional<URI> url = text.flatMap(PowerReader::parsed);
        if (url.isEmpty()) {
            // an address with a password in it must not get into a log
            if (text.filter(it -> it.contains("@")).isPresent()) {
                at.reportFault("a URL with a user in it", URL);
            } else {
                at.reportFault(URL);
            }
        }
        return url;
    }

    private static Optional<URI> parsed(String text) {
        try {
            URI url = new URI(text);
            boolean isHttp = "http".equalsIgnoreCase(url.getScheme());
            boolean isValid = url.getHost() != null
                    && (isHttp ? isLoopback(url.getHost()) : "https".equalsIgnoreCase(url.getScheme()))
                    && url.getRawUserInfo() == null
                    && url.getRawQuery() == null
                    && url.getRawFragment() == null;
            return isValid ? Optional.of(url) : Optional.empty();
        } catch (URISyntaxException noUrl) {
            return Optional.empty();
        }
    }

    private static boolean isLoopback(String host) {
        return host.equals("localhost") || (host.startsWith("127.") && Address.isIpv4(host)) || host.equals("[::1]");
    }
}
