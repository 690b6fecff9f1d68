package io.quiesce.steps.drawn;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.quiesce.core.command.CommandResult.Exited;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Extracts the answer from a command's result: the whole text, its lines, the exit code or a JSON field. Pure.
 *
 * @param how {@code text}, {@code lines}, {@code code}, or a JSON pointer (RFC 6901) such as {@code
 *     /pg_summary/num_pgs}
 */
record AnswerFormat(String how) {

    static final String CODE = "code";
    static final String LINES = "lines";
    static final String TEXT = "text";
    static final String PATTERN = "text|lines|code|(/[^/\\n\\r]+)+";

    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * The answer of a host.
     *
     * @param isList whether it may be any number of values
     * @param values none if the answer is empty
     */
    record CommandAnswer(boolean isList, List<String> values) {}

    /** @throws IllegalArgumentException if the output has no such answer, with the reason as the end of a sentence */
    CommandAnswer extract(Exited exited) {
        if (how.equals(CODE)) {
            return new CommandAnswer(false, List.of(String.valueOf(exited.code())));
        }
        String output = exited.out().text();
        if (exited.out().truncated()) {
            throw new IllegalArgumentException("its answer of %d bytes is longer than what is kept of it"
                    .formatted(exited.out().bytes()));
        }
        return switch (how) {
            case LINES -> new CommandAnswer(true, lines(output));
            case TEXT -> new CommandAnswer(false, output.isBlank() ? List.of() : List.of(output.strip()));
            default -> extract(field(output));
        };
    }

    private static List<String> lines(String output) {
        return output.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }

    private JsonNode field(String output) {
        JsonNode field = document(output).at(how);
        if (field.isMissingNode()) {
            throw new IllegalArgumentException("its answer has no field " + how);
        }
        return field;
    }

    /**
     * Reads one JSON document. Numbers stay as they were written, since 1.10 may be a version.
     *
     * @throws IllegalArgumentException if the text is something else, with the reason as the end of a sentence
     */
    static JsonNode document(String text) {
        try (JsonParser parser = JSON.createParser(text)) {
            JsonNode document = parser.nextToken() == null ? JSON.missingNode() : value(parser);
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException("its answer has more than one JSON document");
            }
            return document;
        } catch (IOException e) {
            String why = e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage();
            throw new IllegalArgumentException("its answer is no JSON: " + why, e);
        }
    }

    private static JsonNode value(JsonParser parser) throws IOException {
        if (parser.isExpectedStartArrayToken()) {
            ArrayNode array = JSON.createArrayNode();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                array.add(value(parser));
            }
            return array;
        }
        if (parser.isExpectedStartObjectToken()) {
            ObjectNode object = JSON.createObjectNode();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                object.set(name, value(parser));
            }
            return object;
        }
        return parser.currentToken().isNumeric()
                ? JSON.getNodeFactory().rawValueNode(new RawValue(parser.getText()))
                : JSON.readTree(parser);
    }

    static String text(JsonNode value) {
        return value.isTextual() ? value.asText() : value.toString();
    }

    private CommandAnswer extract(JsonNode field) {
        Iterable<JsonNode> all = field.isArray() ? field : List.of(field);
        List<String> values = new ArrayList<>();
        for (JsonNode one : all) {
            if (one.isNull()) {
                throw new IllegalArgumentException("its answer has null in " + how);
            }
            values.add(text(one));
        }
        return new CommandAnswer(field.isArray(), List.copyOf(values));
    }
}
