package io.quiesce.stacks.openvstorage.report;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Anonymises texts by replacing addresses, ids and the names of hosts, people, vPools and virtual machines. A value
 * gets the same placeholder everywhere, so the texts stay consistent.
 *
 * <p>Names are replaced if Quiesce knows them, see {@link MaskedNames}. Addresses and ids are recognised by their form;
 * addresses become those reserved for documentation. A mask remembers its placeholders, so use one mask for all texts
 * of a report. Not thread-safe.
 *
 * <p>Unknown names and ordinary words are not replaced. A person must therefore read a report before publishing it.
 */
public final class Mask {

    /** The id that Open vStorage gives a node. */
    static final String MACHINE_ID = "(?-i:(?=[A-Za-z]*\\d)(?=[a-z0-9]*[A-Z]))[A-Za-z0-9]{16}(?![A-Za-z0-9])";

    static final String UUID = "[0-9a-f]{8}-(?:[0-9a-f]{4}-){3}[0-9a-f]{12}(?![0-9a-f])";

    private static final String OCTET = "(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)";
    private static final Pattern NEVER_MASKED =
            Pattern.compile("127\\..*|0\\.0\\.0\\.0|255\\..*|::|::1", Pattern.CASE_INSENSITIVE);

    /** Kinds of values that are recognised by a pattern, not by a list of names. */
    private enum MaskedForm {
        /** The id of a volume, a virtual machine or a task. */
        UUID("(?<![0-9a-f])" + Mask.UUID, "00000000-0000-4000-8000-%012x"::formatted),
        /** The name of a virtual machine's disk file or settings file. */
        DISK("(?<![^\\s/\"'])[^\\s/\"']{1,100}?(?=\\.(?:raw|vmdk|vmx|qcow2)(?![A-Za-z0-9]))", "disk-%d"::formatted),
        MAC("(?<![\\w:])(?:[0-9a-f]{2}[:-]){5}[0-9a-f]{2}(?![\\w:])", n -> "00:00:5E:00:53:%02X".formatted(n & 0xFF)),
        IPV4("(?<![\\d.])(?:" + OCTET + "\\.){3}" + OCTET + "(?!\\d|\\.\\d)", Mask::exampleAddress),
        IPV6(
                "(?<![\\w:])(?=[0-9a-f:]*::|(?:[0-9a-f]{1,4}:){7})[0-9a-f]{0,4}"
                        + "(?::[0-9a-f]{0,4}){2,7}(?:%\\w+)?(?![\\w:])",
                "2001:db8::%x"::formatted),
        /** The id of a node that did not answer, in other nodes' output. See {@link MaskedNames#beforeAnId}. */
        SILENT(MACHINE_ID, "silent-machine-%d"::formatted);

        private final String regex;
        private final IntFunction<String> mask;

        MaskedForm(String regex, IntFunction<String> mask) {
            this.regex = regex;
            this.mask = mask;
        }
    }

    private final MaskedNames names;
    private final Map<MaskedForm, Map<String, String>> placeholders = new EnumMap<>(MaskedForm.class);
    private final Pattern pattern;

    /** A mask for a cluster; nodes are numbered in the order of the inventory. */
    public Mask(Cluster cluster, Map<Target, NodeFacts> facts, KnownNames known) {
        this.names = new MaskedNames(cluster, facts, known, this::address);
        Stream<String> forms = Arrays.stream(MaskedForm.values()).map(form -> "(?<%s>%s%s)"
                .formatted(form, form == MaskedForm.SILENT ? names.beforeAnId() : "", form.regex));
        this.pattern = Pattern.compile(
                Stream.concat(names.patterns().stream(), forms).collect(Collectors.joining("|")),
                Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }

    /** Masks the text. A text that is just a node, vPool or cluster name is masked even if it is an ordinary word. */
    public String apply(String text) {
        return names.whole(text).orElseGet(() -> {
            Matcher matcher = pattern.matcher(text);
            return matcher.replaceAll(match -> Matcher.quoteReplacement(replacement(matcher)));
        });
    }

    /** Returns the placeholder for this person, which is the same in all texts. */
    public String person(String login) {
        return names.person(login);
    }

    private String replacement(Matcher match) {
        for (MaskedForm form : MaskedForm.values()) {
            String text = match.group(form.name());
            if (text != null) {
                return masked(form, text);
            }
        }
        return names.of(match.group());
    }

    private String address(String ip) {
        return masked(ip.indexOf(':') < 0 ? MaskedForm.IPV4 : MaskedForm.IPV6, ip);
    }

    private String masked(MaskedForm form, String text) {
        if (NEVER_MASKED.matcher(text).matches()) {
            return text;
        }
        Map<String, String> ofForm = placeholders.computeIfAbsent(form, first -> new HashMap<>());
        int next = ofForm.size() + 1;
        return ofForm.computeIfAbsent(text.toLowerCase(Locale.ROOT), first -> form.mask.apply(next));
    }

    /** Returns an address from the three networks that RFC 5737 reserves for documentation. */
    private static String exampleAddress(int number) {
        List<String> networks = List.of("192.0.2.", "198.51.100.", "203.0.113.");
        int network = (number - 1) / 254;
        return network < networks.size() ? networks.get(network) + ((number - 1) % 254 + 1) : "address-" + number;
    }
}
