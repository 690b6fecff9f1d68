package io.quiesce.runbooks.forms;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes invisible characters visible. Some of them reverse the order of other characters, which can disguise a text.
 * The pages do the same in {@code elements.js}.
 */
public final class VisibleText {

    private static final Pattern UNSEEN = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\\t\\n]]");

    private static final int FIRST_PICTURE = 0x2400;
    private static final int DELETE = 0x7F;

    private VisibleText() {}

    /** Replaces each invisible character with a visible sign. */
    public static String reveal(String text) {
        return UNSEEN.matcher(text)
                .replaceAll(
                        unseen -> Matcher.quoteReplacement(sign(unseen.group().codePointAt(0))));
    }

    /** Replaces the invisible characters in all strings of a JSON value. Changes objects and arrays in place. */
    static JsonNode reveal(JsonNode value) {
        if (value instanceof ObjectNode object) {
            object.properties().forEach(field -> field.setValue(reveal(field.getValue())));
        } else if (value instanceof ArrayNode array) {
            for (int place = 0; place < array.size(); place++) {
                array.set(place, reveal(array.get(place)));
            }
        }
        return value.isTextual() ? TextNode.valueOf(reveal(value.asText())) : value;
    }

    private static String sign(int character) {
        if (character < ' ') {
            return Character.toString(FIRST_PICTURE + character);
        }
        return character == DELETE ? "\u2421" : "[U+%04X]".formatted(character);
    }
}
