package io.quiesce.web.auditlog;

import io.quiesce.core.database.SqlClient;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The runs whose reason has a word of a search. Such a word matches each event of the run. A child run has the reason of
 * its parent, so it is found too.
 */
record RunsByReason(Map<String, List<String>> byWord) {

    /** If a word occurs in the reasons of more runs than this, only the newest of them are matched. */
    private static final int MAX_RUNS = 2_000;

    /** The events of this many runs are read whole, however old they are. A large series has a run for each node. */
    private static final int FEW = 500;

    private static final String NEWEST = """
            (select no, run_id from audit_event
            where %s and comment_text like :digits and comment_text ilike :word escape '!'
            order by kind desc, no desc limit %s)""";

    /** @param indexed the conditions of the indexes that hold the reasons */
    static RunsByReason find(SqlClient database, List<String> indexed, AuditQuery query) {
        Map<String, List<String>> byWord = new HashMap<>();
        String sql = indexed.stream()
                .map(condition -> NEWEST.formatted(condition, MAX_RUNS))
                .collect(Collectors.joining(
                        " union all ", "select run_id from (", ") found order by no desc limit " + MAX_RUNS));
        for (String word : query.words()) {
            byWord.put(
                    word,
                    database.sql(sql)
                            .param("digits", pattern(longestNumber(word)))
                            .param("word", pattern(word))
                            .list(String.class));
        }
        return new RunsByReason(byWord);
    }

    /** Digits have no case, so {@code like} can rule out most reasons for a ticket. It is much cheaper than {@code ilike}. */
    private static String longestNumber(String word) {
        return Stream.of(word.split("\\D+"))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }

    /** Returns the pattern for {@code ilike}, with {@code !} as its escape character. */
    static String pattern(String word) {
        return "%" + word.replaceAll("[!%_]", "!$0") + "%";
    }

    boolean areMany() {
        return byWord.values().stream().anyMatch(runs -> runs.size() > FEW);
    }

    RunsByReason among(Set<String> wanted) {
        Map<String, List<String>> left = new HashMap<>(byWord);
        left.replaceAll((word, runs) -> runs.stream().filter(wanted::contains).toList());
        return new RunsByReason(left);
    }

    List<String> runsWith(String word) {
        return byWord.getOrDefault(word, List.of());
    }

    /** Returns the runs of the words that only few reasons have. */
    List<String> few() {
        return byWord.values().stream()
                .filter(runs -> runs.size() <= FEW)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }
}
