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
    private static final int MAX_TIMEOUT_SECONDS = 86_400;

    private static final Pattern COMMENT = Pattern.compile("\\s*(?:#++|//++|\"{3}|'{3})(.*?)(?:\"{3}|'{3})?\\s*");
    private static final Pattern USES = Pattern.compile("(?m)^(?:#|//)\\h*uses:(.*)");

    /** Any other comment that begins with the word is taken for prose. */
    private static final Pattern TIMEOUT = Pattern.compile("(?m)^(?:#|//)\\h*timeout:\\h*((?:\\d|PT).*)");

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

    /** Returns what the line {@code # timeout: 300} asks for; zero without such a line, or if it has a fault. */
    public Duration timeout() {
        return timeouts().stream()
                .filter(ScriptText::isSeconds)
                .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)))
                .findFirst()
                .orElse(Duration.ZERO);
    }

    /** Says why its {@code # timeout:} lines cannot take effect, as the end of a sentence. */
    public Optional<String> timeoutFault() {
        List<String> values = timeouts();
        return values.size() > 1 || !values.stream().allMatch(ScriptText::isSeconds)
                ? Optional.of("is '%s', expected one number of seconds from 1 to %d"
                        .formatted(String.join("' and '", values), MAX_TIMEOUT_SECONDS))
                : Optional.empty();
    }

    private List<String> timeouts() {
        return TIMEOUT.matcher(text)
                .results()
                .map(line -> line.group(1).strip())
                .toList();
    }

    private static boolean isSeconds(String value) {
        return value.matches("0*[1-9]\\d{0,4}") && Long.parseLong(value) <= MAX_TIMEOUT_SECONDS;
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
