package io.quiesce.web.auditlog;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.audit.AuditCategory;
import io.quiesce.web.history.RunQuery;
import io.quiesce.web.visitor.RunSentences;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * A search in the audit log, parsed from the page's URL. An empty value does not filter.
 *
 * @param from the earliest time, inclusive
 * @param to the latest time, exclusive
 * @param given the request parameters. {@code person} also matches the second person. {@code before}: the number of the
 *     last entry of the previous page. {@code whole}: lifts the limit of {@link AuditSearch#RECENT}
 */
public record AuditQuery(Optional<Instant> from, Optional<Instant> to, ZoneId zone, Map<String, String> given) {

    private static final List<String> KNOWN =
            List.of("kind", "period", "from", "to", "cluster", "node", "person", "text", "forced", "whole", "before");
    private static final Map<String, Integer> DAYS = Map.of("day", 1, "week", 7, "month", 30, "year", 365);
    private static final int MAX_LENGTH = 255;
    private static final int MAX_WORDS = 8;
    private static final DateTimeFormatter FIELD = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm");

    public AuditQuery {
        given = Map.copyOf(given);
    }

    /** @throws RequestRefused if a parameter is unknown or invalid; the message names the parameter */
    public static AuditQuery of(Map<String, String> parameters, Instant now, ZoneId zone) {
        AuditQuery typed = unchecked(parameters, zone);
        typed.given.forEach(AuditQuery::check);
        if (typed.words().size() > MAX_WORDS) {
            throw RequestRefused.wrong(
                    RunSentences.tooLong("text", typed.words().size(), "words", MAX_WORDS));
        }
        Integer days = DAYS.get(typed.value("period"));
        if (days != null) {
            return new AuditQuery(Optional.of(now.minus(Duration.ofDays(days))), Optional.empty(), zone, typed.given);
        }
        return new AuditQuery(
                RunQuery.parseTime(typed.given, "from", zone, 0),
                RunQuery.parseTime(typed.given, "to", zone, 1),
                zone,
                typed.given);
    }

    /** Wraps invalid parameters so that the form can show them again. Do not search with the result. */
    public static AuditQuery unchecked(Map<String, String> parameters, ZoneId zone) {
        Map<String, String> given = new TreeMap<>(parameters);
        given.replaceAll((name, value) -> value.strip());
        given.values().removeIf(String::isEmpty);
        return new AuditQuery(Optional.empty(), Optional.empty(), zone, given);
    }

    private static void check(String name, String value) {
        if (!KNOWN.contains(name)) {
            throw RequestRefused.wrong("'%s' is not a filter of the audit log. Expected one of: %s."
                    .formatted(name, String.join(", ", KNOWN)));
        }
        if (value.length() > MAX_LENGTH) {
            throw RequestRefused.wrong(RunSentences.tooLong(name, value.length(), "characters", MAX_LENGTH));
        }
        switch (name) {
            case "kind" ->
                requireOneOf(
                        name,
                        value,
                        Stream.of(AuditCategory.values())
                                .map(AuditCategory::value)
                                .toList());
            case "period" -> requireOneOf(name, value, List.of("day", "week", "month", "year", "between"));
            case "forced", "whole" -> requireOneOf(name, value, List.of("yes"));
            case "before" -> require(name, value, "\\d{1,18}", "the number of an entry");
            case "from", "to" -> require(name, value, "\\d{4}-.*", "a day such as 2026-01-31");
            // PostgreSQL refuses a NUL
            default -> require(name, value, "[^\\x00]*", "a text without a NUL character");
        }
    }

    private static void requireOneOf(String name, String value, List<String> known) {
        require(name, value, String.join("|", known), "one of " + String.join(", ", known));
    }

    private static void require(String name, String value, String pattern, String expected) {
        if (!value.matches(pattern)) {
            throw RequestRefused.unexpected(name, value, expected);
        }
    }

    /** Returns a parameter as the user typed it; empty if it is absent. */
    public String value(String name) {
        return given.getOrDefault(name, "");
    }

    public boolean has(String name) {
        return given.containsKey(name);
    }

    /** Returns the option to select in the form's period field. */
    public String period() {
        return !has("period") && (has("from") || has("to")) ? "between" : value("period");
    }

    /** Returns a bound of the period as the value of a form field. */
    public String field(Optional<Instant> bound) {
        return bound.filter(moment -> period().equals("between"))
                .map(moment -> FIELD.format(moment.atZone(zone)))
                .orElse("");
    }

    /** Returns the texts that must all occur in an entry. */
    List<String> words() {
        return has("text") ? List.of(value("text").split("\\s+")) : List.of();
    }

    boolean shows(AuditCategory category) {
        return !has("kind") || value("kind").equals(category.value());
    }

    AuditQuery since(Instant earliest) {
        return new AuditQuery(Optional.of(earliest), to, zone, given);
    }

    /** Returns the query string of this search from its newest entry on, including the {@code ?} unless it is empty. */
    public String address() {
        return with("before", "");
    }

    /** Returns {@link #address()} with one parameter changed. An empty value removes it. */
    public String with(String name, String value) {
        Map<String, String> changed = new TreeMap<>(given);
        changed.remove("before");
        changed.put(name, value);
        changed.values().removeIf(String::isEmpty);
        UriComponentsBuilder address = UriComponentsBuilder.newInstance();
        changed.keySet().forEach(each -> address.queryParam(each, "{" + each + "}"));
        return address.encode().buildAndExpand(changed).toUriString();
    }
}
