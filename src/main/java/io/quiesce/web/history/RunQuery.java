package io.quiesce.web.history;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.SearchWords;
import io.quiesce.run.row.RunState;
import io.quiesce.web.visitor.RunSentences;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * A search for runs, parsed from the page's URL. An empty value does not filter.
 *
 * @param version the runbook's version; 0 for any
 * @param from the earliest start, inclusive
 * @param to the latest start, exclusive
 * @param page the page number, starting at 1
 * @param given the request parameters. {@code node}: one that the run is about or has sent anything to. {@code person}:
 *     who started, aborted or deleted the run, decided anything in it or released its cluster lock. {@code outcome}:
 *     the id of the end event that the run reached. {@code changed}: {@code yes} for runs that sent a change.
 *     {@code kind}: one of {@link #KINDS}; without it, routine runs are left out
 */
public record RunQuery(
        int version,
        Optional<RunState> state,
        Optional<Instant> from,
        Optional<Instant> to,
        Order order,
        int page,
        Map<String, String> given) {

    private static final Set<String> KNOWN = Set.of(
            "text", "cluster", "node", "runbook", "version", "person", "outcome", "changed", "state", "kind", "from",
            "to", "sort", "page");

    /** Runs that held the cluster lock, plan-only runs, status runs and scheduled plan-only runs, or all. */
    static final List<String> KINDS = List.of("maintenance", "plan-only", "routine", "all");

    private static final String NEWEST_FIRST = "-started";
    private static final int MAX_LENGTH = 200;
    private static final int MAX_WORDS = 8;
    private static final int MAX_PAGES = 100_000;

    /** The sort keys. The URL spells them in lower case. */
    enum Order {
        STARTED,
        ENDED,
        TOOK,
        RUNBOOK,
        WHERE,
        PERSON;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public RunQuery {
        given = new LinkedHashMap<>(given);
    }

    /**
     * Parses the request parameters.
     *
     * @param zone the time zone for dates and times that name none
     * @throws RequestRefused if a parameter is unknown or invalid; the message names the parameter
     */
    public static RunQuery of(Map<String, String> parameters, ZoneId zone) {
        Map<String, String> given = filledParameters(parameters);
        int words = SearchWords.searchPrefixes(given.getOrDefault("text", "")).size();
        if (words > MAX_WORDS) {
            throw RequestRefused.wrong(RunSentences.tooLong("text", words, "words", MAX_WORDS));
        }
        if (!KINDS.contains(given.getOrDefault("kind", "all"))) {
            throw RequestRefused.unexpected(
                    "kind", given.getOrDefault("kind", ""), "one of " + String.join(", ", KINDS));
        }
        return new RunQuery(
                number(given, "version", 0),
                Optional.ofNullable(given.get("state")).map(RunQuery::parseState),
                parseTime(given, "from", zone, 0),
                parseTime(given, "to", zone, 1),
                parseOrder(given.getOrDefault("sort", NEWEST_FIRST)),
                number(given, "page", 1),
                given);
    }

    private static Map<String, String> filledParameters(Map<String, String> parameters) {
        Map<String, String> given = new LinkedHashMap<>();
        for (String name : new TreeSet<>(parameters.keySet())) {
            String value = parameters.getOrDefault(name, "").strip();
            if (!KNOWN.contains(name)) {
                throw RequestRefused.wrong(RunSentences.notSearchable(name, KNOWN));
            }
            if (value.length() > MAX_LENGTH) {
                throw RequestRefused.wrong(RunSentences.tooLong(name, value.length(), "characters", MAX_LENGTH));
            }
            if (!value.isEmpty()) {
                given.put(name, value);
            }
        }
        return given;
    }

    /** Wraps invalid parameters so that the form can show them again. Do not search with the result. */
    public static RunQuery refused(Map<String, String> parameters, ZoneId zone) {
        Map<String, String> given = new LinkedHashMap<>(parameters);
        given.replaceAll((name, value) -> value.strip());
        given.values().removeIf(String::isEmpty);
        Optional<Instant> from = parseTimeIfValid(given, "from", zone, 0);
        Optional<Instant> to = parseTimeIfValid(given, "to", zone, 1);
        return new RunQuery(0, Optional.empty(), from, to, Order.STARTED, 1, given);
    }

    private static Optional<Instant> parseTimeIfValid(
            Map<String, String> given, String name, ZoneId zone, int daysAfter) {
        try {
            return parseTime(given, name, zone, daysAfter);
        } catch (RequestRefused wrong) {
            return Optional.empty();
        }
    }

    private static int number(Map<String, String> given, String name, int otherwise) {
        String value = given.get(name);
        if (value == null) {
            return otherwise;
        }
        if (!value.matches("[1-9]\\d{0,5}") || Integer.parseInt(value) > MAX_PAGES) {
            throw RequestRefused.unexpected(name, value, "a number from 1 to " + MAX_PAGES);
        }
        return Integer.parseInt(value);
    }

    private static RunState parseState(String word) {
        for (RunState state : RunState.values()) {
            if (state.name().equals(word)) {
                return state;
            }
        }
        throw RequestRefused.unexpected("state", word, "running, ended, deleted or planned");
    }

    private static Order parseOrder(String sort) {
        String word = sort.startsWith("-") ? sort.substring(1) : sort;
        List<String> known = new ArrayList<>();
        for (Order order : Order.values()) {
            if (order.word().equals(word)) {
                return order;
            }
            known.add(order.word());
        }
        throw RequestRefused.unexpected(
                "sort", sort, "one of " + String.join(", ", known) + ", with a leading - for descending order");
    }

    /** A date without a time means the start of that day. As an upper bound it means the start of the next day. */
    public static Optional<Instant> parseTime(Map<String, String> given, String name, ZoneId zone, int daysAfter) {
        String value = given.get(name);
        if (value == null) {
            return Optional.empty();
        }
        try {
            if (value.length() == "2026-01-31".length()) {
                LocalDate day = LocalDate.parse(value).plusDays(daysAfter);
                return Optional.of(day.atStartOfDay(zone).toInstant());
            }
            boolean hasZone = value.endsWith("Z") || value.matches(".*[+-]\\d\\d:\\d\\d");
            return Optional.of(
                    hasZone
                            ? OffsetDateTime.parse(value).toInstant()
                            : LocalDateTime.parse(value).atZone(zone).toInstant());
        } catch (DateTimeException wrong) {
            throw RequestRefused.unexpected(name, value, "a day such as 2026-01-31 or a time such as 2026-01-31T22:15");
        }
    }

    /** Returns the prefixes that must all occur in the run's reason, comments, notes, commands or outputs. */
    List<String> prefixes() {
        return SearchWords.searchPrefixes(value("text"));
    }

    public boolean descending() {
        return given.getOrDefault("sort", NEWEST_FIRST).startsWith("-");
    }

    /** Whether anything narrows the runs down. */
    public boolean narrows() {
        return !Set.of("sort", "page").containsAll(given.keySet());
    }

    /**
     * Whether the results include the child runs of a series. They do only for the kind {@code all}, or for a filter
     * that a child may match while its parent does not.
     */
    boolean findsChildren() {
        return value("kind").equals("all")
                || Stream.of("text", "node", "runbook", "outcome").anyMatch(given::containsKey);
    }

    /** Whether a number is among the words. */
    public boolean hasNumber() {
        return prefixes().stream().anyMatch(SearchWords::isNumber);
    }

    /** Whether any filter other than the search text is set. */
    public boolean narrowsMore() {
        return !Set.of("sort", "page", "text").containsAll(given.keySet());
    }

    /** Returns a parameter as the user typed it, for a form field; empty if it is absent. */
    public String value(String name) {
        return given.getOrDefault(name, "");
    }

    /** Returns the query string of this search sorted by {@code word}. Reverses the order if already sorted by it. */
    public String sorted(String word) {
        boolean downwards = order.word().equals(word) ? !descending() : word.equals("started") || word.equals("took");
        Map<String, String> changed = new LinkedHashMap<>(given);
        changed.remove("page");
        changed.put("sort", (downwards ? "-" : "") + word);
        return address(changed);
    }

    /** Returns the query string of another page of this search, including the {@code ?}. */
    public String onPage(int number) {
        Map<String, String> changed = new LinkedHashMap<>(given);
        changed.put("page", Integer.toString(number));
        return address(changed);
    }

    /** Returns the query string of this search without a page number, including the {@code ?}. */
    public String onOnePage() {
        Map<String, String> changed = new LinkedHashMap<>(given);
        changed.remove("page");
        return address(changed);
    }

    private static String address(Map<String, String> parameters) {
        UriComponentsBuilder address = UriComponentsBuilder.newInstance();
        parameters.forEach((name, value) -> address.queryParam(name, "{" + name + "}"));
        return address.encode().buildAndExpand(parameters).toUriString();
    }
}
