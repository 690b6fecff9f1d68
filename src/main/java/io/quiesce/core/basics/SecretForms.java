package io.quiesce.core.basics;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/** The forms in which programs commonly print a value. Pure. */
final class SecretForms {

    private SecretForms() {}

    static Set<String> printedForms(String value) {
        Set<String> forms = new HashSet<>(value.lines().toList());
        forms.add(value);
        forms.add(json(value, one -> false, "u%04x"));
        for (String escape : List.of("u%04x", "u%04X")) {
            forms.add(json(value, one -> one > '~', escape));
            // Go and Gson escape these for HTML
            forms.add(json(value, one -> "<>&".indexOf(one) >= 0, escape));
            forms.add(json(value, one -> "<>&='".indexOf(one) >= 0, escape));
        }
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        forms.add(value.replace(' ', '+'));
        // the mask looks for this form in the decoded text
        forms.add(new PercentDecoded(value).text());
        // a value with few other characters than quotes and plus signs is too short once it is decoded
        forms.add(percentEncoded(bytes, "-._~"));
        forms.add(percentEncoded(bytes, "-._~/"));
        for (int offset = 0; offset < 3; offset++) {
            forms.add(base64(bytes, offset));
        }
        return forms;
    }

    /** Writes no backslashes, since {@link SecretMask} ignores them. */
    private static String json(String value, IntPredicate isEscaped, String escape) {
        StringBuilder json = new StringBuilder();
        for (char one : value.toCharArray()) {
            int control = "\n\r\t\b\f".indexOf(one);
            if (control >= 0) {
                json.append("nrtbf".charAt(control));
            } else if (one < ' ' || isEscaped.test(one)) {
                json.append(escape.formatted((int) one));
            } else {
                json.append(one);
            }
        }
        return json.toString();
    }

    private static String percentEncoded(byte[] bytes, String kept) {
        StringBuilder encoded = new StringBuilder();
        for (byte one : bytes) {
            boolean isKept = one > 0 && (Character.isLetterOrDigit(one) || kept.indexOf(one) >= 0);
            encoded.append(isKept ? String.valueOf((char) one) : "%%%02X".formatted(one & 0xFF));
        }
        return encoded.toString();
    }

    /** Returns the characters that depend on the value alone, if it begins at this offset of a group of three bytes. */
    private static String base64(byte[] bytes, int offset) {
        byte[] shifted = new byte[offset + bytes.length];
        System.arraycopy(bytes, 0, shifted, offset, bytes.length);
        int from = (offset * 8 + 5) / 6;
        return Base64.getEncoder().encodeToString(shifted).substring(from, Math.max(from, shifted.length * 8 / 6));
    }
}
