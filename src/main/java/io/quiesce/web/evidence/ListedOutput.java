package io.quiesce.web.evidence;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * The beginning of a command's output. For a change that still runs, its latest lines instead.
 *
 * @param bytes the size of the whole output
 * @param cut whether more than {@code text} is stored
 * @param sha256 the hexadecimal hash of the whole output, including parts not stored; empty if unknown
 * @param end the last lines of a change's output, if {@code text} lacks them; otherwise empty
 */
record ListedOutput(
        String text,
        long bytes,
        boolean cut,
        String sha256,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String end) {

    /** Returns the whole lines at the end of a text that fit into this many characters, or else that many characters. */
    static String lastLines(String text, int characters) {
        if (text.length() <= characters) {
            return text;
        }
        String end = text.substring(text.length() - characters - 1);
        int firstBreak = end.indexOf('\n');
        return end.substring(firstBreak < 0 || firstBreak == characters ? 1 : firstBreak + 1);
    }
}
