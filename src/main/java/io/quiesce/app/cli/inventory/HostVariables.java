package io.quiesce.app.cli.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The variables of one Ansible host. Ansible lists templates as they are written. Only those that just name another
 * variable are filled in here. A variable that may be a secret is never handed out, nor filled into another.
 */
final class HostVariables {

    private static final Pattern REFERENCE = Pattern.compile("\\{\\{\\s*(\\w+)\\s*}}");
    private static final Pattern TEMPLATE = Pattern.compile("\\{[{%#]");
    private static final Pattern SECRET =
            Pattern.compile("(?i)pass|pwd|(^|_)pw($|_)|secret|token|credential|vault|key(?!_?(file|path))");

    private static final Pattern URL_WITH_PASSWORD = Pattern.compile("://[^/\\s:@]*+:[^/\\s@]++@");

    /** Marks a text that Ansible never treats as a template. */
    private static final String UNSAFE = "__ansible_unsafe";

    /** Together with {@link #MAX_LENGTH}, this stops the expansion of circular references. */
    private static final int MAX_REFERENCES = 100;

    private static final int MAX_LENGTH = 4096;

    private final String host;
    private final JsonNode values;
    private final Set<String> unread = new TreeSet<>();

    HostVariables(String host, JsonNode values) {
        this.host = host;
        this.values = values;
        values.fieldNames().forEachRemaining(unread::add);
    }

    /** A setting that Quiesce cannot take over. The message names it and the reason, but no value. */
    static final class NotPortableException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        NotPortableException(String what) {
            super(what);
        }
    }

    static String literal(JsonNode value) {
        return (value.has(UNSAFE) ? value.path(UNSAFE) : value).asText();
    }

    /**
     * Returns the text of the first of these variables that is set.
     *
     * @throws NotPortableException if it has no plain value
     */
    Optional<String> text(String... names) {
        Stream.of(names).forEach(unread::remove);
        return Stream.of(names)
                .filter(values::hasNonNull)
                .findFirst()
                .map(name -> filled(name, name, new int[] {MAX_REFERENCES}).strip())
                .filter(text -> !text.isEmpty());
    }

    Optional<Boolean> flag(String... names) {
        return text(names).map(text -> switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "1", "y", "t" -> true;
            case "false", "no", "off", "0", "n", "f" -> false;
            default -> throw new NotPortableException(names[0] + " is neither true nor false");
        });
    }

    /** Returns the names of the variables that nobody has asked for. */
    Set<String> unread() {
        return unread;
    }

    boolean isSecret(String name) {
        return SECRET.matcher(name).find()
                || values.path(name).has("__ansible_vault")
                || URL_WITH_PASSWORD.matcher(literal(values.path(name))).find();
    }

    /** @param references how many more may be followed */
    private String filled(String asked, String name, int[] references) {
        JsonNode value = values.path(name);
        if (name.equals("inventory_hostname") || name.equals("inventory_hostname_short")) {
            return name.endsWith("short") ? host.split("\\.", -1)[0] : host;
        }
        if (isSecret(name)) {
            throw new NotPortableException(asked + " is encrypted or may hold a secret");
        }
        if (value.has(UNSAFE)) {
            return literal(value);
        }
        if (value.isContainerNode()) {
            throw new NotPortableException(asked + " is a list or a map");
        }
        NotPortableException template =
                new NotPortableException(asked + " is a template that only Ansible can fill in");
        if (!values.hasNonNull(name)
                || references[0]-- == 0
                || TEMPLATE.matcher(REFERENCE.matcher(value.asText()).replaceAll(""))
                        .find()) {
            throw template;
        }
        String text = REFERENCE
                .matcher(value.asText())
                .replaceAll(reference -> Matcher.quoteReplacement(filled(asked, reference.group(1), references)));
        if (text.length() > MAX_LENGTH) {
            throw new NotPortableException("%s is longer than %d characters".formatted(asked, MAX_LENGTH));
        }
        unread.remove(name);
        return text;
    }
}
