package io.quiesce.core.basics;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * JSON without checked exceptions. Text that Quiesce stored is expected to be valid: a fault in it throws {@link
 * IllegalStateException}, which names the {@code subject}. Use {@link #parse} for text from a host or a person.
 */
public final class Json {

    /** These settings are part of the stored format. */
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .addModules(new Jdk8Module(), new JavaTimeModule(), new ParameterNamesModule())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS, SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
            .build();

    private Json() {}

    public static String write(Object value) {
        return unchecked(value.getClass().getName() + " cannot be written", () -> MAPPER.writeValueAsString(value));
    }

    public static <T> T read(String subject, String text, Class<T> type) {
        return unchecked(subject + " cannot be read", () -> MAPPER.readValue(text, type));
    }

    public static <T> T read(String subject, String text, TypeReference<T> type) {
        return unchecked(subject + " cannot be read", () -> MAPPER.readValue(text, type));
    }

    public static <T> T read(String subject, JsonNode tree, Class<T> type) {
        return unchecked(subject + " cannot be read", () -> MAPPER.treeToValue(tree, type));
    }

    public static Map<String, String> readMap(String subject, String text) {
        return read(subject, text, new TypeReference<Map<String, String>>() {});
    }

    public static JsonNode readTree(String subject, String text) {
        return unchecked(subject + " cannot be read", () -> MAPPER.readTree(text));
    }

    /** Returns empty if the text is malformed. A blank text gives a missing node. */
    public static Optional<JsonNode> parse(String text) {
        try {
            return Optional.of(MAPPER.readTree(text));
        } catch (JsonProcessingException malformed) {
            return Optional.empty();
        }
    }

    /** Returns the line and column at which a text is malformed. It quotes nothing, since the text may hold secrets. */
    public static Optional<String> malformation(String text) {
        try (JsonParser parser = MAPPER.createParser(text)) {
            parser.nextToken();
            parser.skipChildren();
            return Optional.empty();
        } catch (JsonProcessingException malformed) {
            return Optional.ofNullable(malformed.getLocation())
                    .map(at -> "line %d, column %d".formatted(at.getLineNr(), at.getColumnNr()));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    public static JsonNode treeOf(@Nullable Object value) {
        return MAPPER.valueToTree(value);
    }

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    public static ArrayNode array() {
        return MAPPER.createArrayNode();
    }

    private interface JacksonCall<T> {
        T call() throws JsonProcessingException;
    }

    private static <T> T unchecked(String failure, JacksonCall<T> call) {
        try {
            return call.call();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(failure + ": " + e.getOriginalMessage(), e);
        }
    }
}
