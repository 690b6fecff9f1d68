package io.quiesce.inventory.sshconfig;

import io.quiesce.inventory.SshOptions.AlgorithmKind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Which keywords Quiesce follows, ignores and refuses. All are in lower case. */
final class Keywords {

    static final Map<String, AlgorithmKind> ALGORITHMS = Map.of(
            "kexalgorithms", AlgorithmKind.KEY_EXCHANGE,
            "ciphers", AlgorithmKind.CIPHER,
            "macs", AlgorithmKind.MAC,
            "hostkeyalgorithms", AlgorithmKind.HOST_KEY,
            "pubkeyacceptedalgorithms", AlgorithmKind.USER_KEY);

    private static final Set<String> FOLLOWED = words("""
            hostname user port identityfile certificatefile identitiesonly identityagent proxyjump hostkeyalias
            userknownhostsfile globalknownhostsfile connecttimeout ignoreunknown
            """);

    /**
     * These concern terminals, forwarding, tuning, other ways to log in, or trust in unknown hosts. Without them,
     * Quiesce reaches the same server and trusts no more keys than ssh does.
     */
    private static final Set<String> IGNORED = words("""
            addkeystoagent batchmode canonicaldomains canonicalizefallbacklocal canonicalizemaxdots
            canonicalizepermittedcnames challengeresponseauthentication channeltimeout checkhostip cipher
            clearallforwardings compression compressionlevel connectionattempts controlmaster controlpath controlpersist
            dynamicforward enableescapecommandline enablesshkeysign escapechar exitonforwardfailure fingerprinthash
            forkafterauthentication forwardagent forwardx11 forwardx11timeout forwardx11trusted gatewayports
            gssapiauthentication gssapiclientidentity gssapidelegatecredentials gssapikexalgorithms gssapikeyexchange
            gssapirenewalforcesrekey gssapiserveridentity gssapitrustdns hashknownhosts hostbasedacceptedalgorithms
            hostbasedauthentication hostbasedkeytypes ipqos kbdinteractiveauthentication kbdinteractivedevices keepalive
            localcommand localforward loglevel logverbose nohostauthenticationforlocalhost numberofpasswordprompts
            obscurekeystroketiming passwordauthentication permitlocalcommand permitremoteopen protocol
            protocolkeepalives proxyusefdpass rekeylimit remotecommand remoteforward requesttty rhostsrsaauthentication
            rsaauthentication securitykeyprovider sendenv serveralivecountmax serveraliveinterval sessiontype setenv
            setuptimeout stdinnull streamlocalbindmask streamlocalbindunlink stricthostkeychecking syslogfacility tag
            tcpkeepalive tunnel tunneldevice updatehostkeys usekeychain useprivilegedport useroaming verifyhostkeydns
            versionaddendum visualhostkey warnweakcrypto xauthlocation
            """);

    /** Keywords that are refused, except with a value that describes what Quiesce does anyway. */
    private static final Map<String, List<String>> ONLY_WITH = Map.of(
            "addressfamily", List.of("any", "inet"),
            "canonicalizehostname", List.of("no", "false"),
            "knownhostscommand", List.of("none"),
            "pkcs11provider", List.of("none"),
            "pubkeyauthentication", List.of("yes", "true", "unbound", "host-bound"),
            "revokedhostkeys", List.of("none"));

    private static final Set<String> REFUSED =
            words("bindaddress bindinterface casignaturealgorithms refuseconnection requiredrsasize");

    private static final String SUPPORTED = "a keyword that Quiesce supports: see docs/reference/inventory.md";

    private Keywords() {}

    /** Returns the name of the setting that a line decides. Some settings have two keywords. */
    static String setting(ConfigLine line) {
        return switch (line.key()) {
            case "proxycommand" -> "proxyjump";
            case "pubkeyacceptedkeytypes" -> "pubkeyacceptedalgorithms";
            default -> line.key();
        };
    }

    /**
     * Returns what was expected in place of a line that is refused.
     *
     * @param mayBeUnknown whether IgnoreUnknown names the keyword
     */
    static Optional<String> refusal(ConfigLine line, boolean mayBeUnknown) {
        String key = line.key();
        String value = line.value().toLowerCase(Locale.ROOT);
        if (key.equals("proxycommand")) {
            return unless(line.is("none"), "ProxyJump, since Quiesce runs no ProxyCommand");
        }
        if (key.equals("kexalgorithms")) {
            return unless(
                    !value.matches("((sntrup|mlkem(?!768x25519))[^,]*,?)+"),
                    "also mlkem768x25519-sha256 or curve25519-sha256");
        }
        if (key.equals("preferredauthentications")) {
            return unless(List.of(value.split(",")).contains("publickey"), "a list with publickey");
        }
        List<String> harmless = ONLY_WITH.get(key);
        if (harmless != null) {
            return unless(harmless.contains(value), "the value %s, or else %s".formatted(harmless.get(0), SUPPORTED));
        }
        boolean isKnown = FOLLOWED.contains(key) || IGNORED.contains(key) || ALGORITHMS.containsKey(setting(line));
        return unless(isKnown || (mayBeUnknown && !REFUSED.contains(key)), SUPPORTED);
    }

    private static Optional<String> unless(boolean isAccepted, String expected) {
        return isAccepted ? Optional.empty() : Optional.of(expected);
    }

    private static Set<String> words(String text) {
        return Set.of(text.strip().split("\\s+"));
    }
}
