package io.quiesce.steps;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import io.quiesce.command.CommandResult.Exited;
import java.util.ArrayList;
import java.util.List;

/**
 * Extracts the answer from a command's result: the whole text, its lines, the exit code or a JSON field. Pure.
 *
 * @param how {@code text}, {@code lines}, {@code code}, or a JSON pointer (RFC 6901) such as {@code
 *     /pg_summary/num_pgs}
 */
record AnswerForm(String how) {

    static final String CODE = "code";
    static final String TEXT = "text";
    static final String PATTERN = "text|lines|code|(/[^/\\n\\r]+)+";

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    /**
     * The answer of a host.
     *
     * @param isList whether it may be any number of values
     * @param values none if the answer is empty
     */
    record CommandAnswer(boolean isList, List<String> values) {}

    /** @throws IllegalArgumentException if the output has no such answer, with the reason as the end of a sentence */
    CommandAnswer of(Exited exited) {
        if (how.equals(CODE)) {
            return new CommandAnswer(false, List.of(String.valueOf(exited.code())));
        }
        String output = exited.out().text();
        if (exited.out().truncated()) {
            throw new IllegalArgumentException("its answer of %d bytes is longer than what is kept of it"
                    .formatted(exited.out().bytes()));
        }
        return switch (how) {
            case "lines" -> new CommandAnswer(true, lines(output));
            case TEXT -> new CommandAnswer(false, output.isBlank() ? List.of() : List.of(output.strip()));
            default -> of(field(output));
        };
    }

    private static List<String> lines(String output) {
        return output.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }

    private JsonNode field(String output) {
        JsonNode field;
        try {
            field = JSON.readTree(output).at(how);
        } catch (MismatchedInputException e) {
            throw new IllegalArgumentException("its answer has more than one JSON document", e);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("its answer is no JSON: " + e.getOriginalMessage(), e);
        }
        if (field.isMissingNode()) {
            throw new IllegalArgumentException("its answer has no field " + how);
        }
        return field;
    }

    private CommandAnswer of(JsonNode field) {
        Iterable<JsonNode> all = field.isArray() ? field : List.of(field);
        List<String> values = new ArrayList<>();
        for (JsonNode one : all) {
            if (one.isNull()) {
                throw new IllegalArgumentException("its answer has null in " + how);
            }
            values.add(one.isValueNode() ? one.asText() : one.toString());
        }
        return new CommandAnswer(field.isArray(), List.copyOf(values));
    }
}
