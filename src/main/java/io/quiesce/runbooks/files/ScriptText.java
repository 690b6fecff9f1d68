package io.quiesce.runbooks.files;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The text of a script with the line ends of Unix, and what its comments declare. Pure. */
public record ScriptText(String text) {

    private static final int MAX_SENTENCE = 200;
    private static final int MAX_TIMEOUT_SECONDS = 3600;

    private static final Pattern COMMENT = Pattern.compile("\\s*(?:#++|//++|\"{3}|'{3})(.*?)(?:\"{3}|'{3})?\\s*");
    private static final Pattern USES = Pattern.compile("(?m)^(?:#|//)\\h*uses:(.*)");
    private static final Pattern TIMEOUT = Pattern.compile("(?m)^(?:#|//)\\h*timeout:\\h*(\\d{1,9})\\h*$");

    /** Comments that are meant for programs, or that have no words. */
    private static final Pattern NO_SENTENCE = Pattern.compile(
            "(?i)(uses:|timeout:\\h*\\d|shellcheck |flake8:|mypy:|pylint:|vim?:|spdx-|copyright |-\\*-|(en)?coding[:=]).*|\\P{L}*");

    /** Stripped from the interpreter's path, because distributions differ on what is in /bin and what in /usr/bin. */
    private static final Pattern SYSTEM_FOLDER = Pattern.compile("^(/usr)?/bin/(?=[^/]+$)");

    public ScriptText {
        text = text.contains("\n") ? text.replace("\r\n", "\n") : text.replace('\r', '\n');
    }

    /** Returns the first comment line before any code, cut to {@value #MAX_SENTENCE} characters; empty if there is none. */
    String sentence() {
        String sentence = text.lines()
                .skip(firstLine().isPresent() ? 1 : 0)
                .filter(line -> !line.isBlank())
                .map(line -> COMMENT.matcher(line.replaceAll("\\h", " ").strip()))
                .takeWhile(Matcher::matches)
                .map(comment -> comment.group(1).strip())
                .filter(comment -> !NO_SENTENCE.matcher(comment).matches())
                .findFirst()
                .orElse("");
        return sentence.codePointCount(0, sentence.length()) <= MAX_SENTENCE
                ? sentence
                : sentence.substring(0, sentence.offsetByCodePoints(0, MAX_SENTENCE - 1)) + "…";
    }

    /** Returns the file names after {@code # uses:}, as they are written. */
    public List<String> uses() {
        return USES.matcher(text)
                .results()
                .flatMap(line -> words(line.group(1).replace(',', ' ')))
                .toList();
    }

    /** Returns what the line {@code # timeout: 300} asks for, in seconds and up to an hour; zero without such a line. */
    public Duration timeout() {
        return TIMEOUT.matcher(text)
                .results()
                .map(line -> Duration.ofSeconds(Math.min(Long.parseLong(line.group(1)), MAX_TIMEOUT_SECONDS)))
                .findFirst()
                .orElse(Duration.ZERO);
    }

    /** Returns the program of the {@code #!} line and its options; none if that line names no program. */
    List<String> interpreter() {
        List<String> words = words(firstLine().orElse("sh")).toList();
        if (!words.isEmpty() && words.get(0).matches("(.*/)?env")) {
            words = words.stream().skip(1).dropWhile("-S"::equals).toList();
        }
        if (words.isEmpty() || !words.get(0).matches("[\\w/][\\w./+-]*")) {
            return List.of();
        }
        String program = SYSTEM_FOLDER.matcher(words.get(0)).replaceFirst("");
        return Stream.concat(Stream.of(program), words.stream().skip(1)).toList();
    }

    private Optional<String> firstLine() {
        return text.lines().findFirst().filter(line -> line.startsWith("#!")).map(line -> line.substring(2));
    }

    private static Stream<String> words(String line) {
        return Stream.of(line.split("\\h+")).filter(word -> !word.isEmpty());
    }
}
