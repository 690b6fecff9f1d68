package io.quiesce.core.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FilledLineTest {

    /** Returns the arguments into which a real shell splits the line, each in brackets. */
    private static String arguments(String line) throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", "show() { printf '[%s]' \"$@\"; }; " + line)
                .redirectErrorStream(true)
                .start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "plain",
                "two words",
                "a'b\"c",
                "$(id) `id` $HOME",
                "; rm -rf x",
                "*",
                "-n",
                "a\nb",
                "\\",
                "{{pool}}",
                "#x",
                "~",
                "1",
                "",
                "ä€"
            })
    void aValueArrivesAsOneArgumentWhateverIsInIt(String value) throws IOException {
        Map<String, List<String>> values = Map.of("pool", List.of(value));

        assertThat(arguments(FilledLine.of("show a {{pool}} b").fill(values))).isEqualTo("[a][" + value + "][b]");
        assertThat(arguments(FilledLine.of("show --pool={{ pool }}.x").fill(values)))
                .isEqualTo("[--pool=" + value + ".x]");
        assertThat(arguments(FilledLine.of("show {{pool}}>&1").fill(values))).isEqualTo("[" + value + "]");
        assertThat(arguments(FilledLine.of("show \"$(show {{pool}})\"").fill(values)))
                .isEqualTo("[[" + value + "]]");
    }

    @Test
    void aTextForPeopleHasValuesAsTheyAreAndKeepsAPlaceWithoutOne() {
        assertThat(FilledLine.of("Don't use {{pools}} \"now\": {{ why }}").asText(Map.of("pools", List.of("a b", "c"))))
                .isEqualTo("Don't use a b, c \"now\": {{ why }}");
    }

    @Test
    void severalValuesArriveAsOneArgumentEach() throws IOException {
        Map<String, List<String>> values = Map.of("pools", List.of("a b", "c"));

        assertThat(arguments(FilledLine.of("show {{pools}};show {{pools}}").fill(values)))
                .isEqualTo("[a b][c][a b][c]");
        assertThatThrownBy(() -> FilledLine.of("show --pool={{pools}}").fill(values))
                .hasMessageContaining("'pools' has 2 values and is only a part of an argument");
    }

    @Test
    void noValueIsAnError() {
        assertThatThrownBy(() -> FilledLine.of("rm {{files}}").fill(Map.of()))
                .hasMessageContaining("no value for 'files'");
        assertThatThrownBy(() -> FilledLine.of("rm {{files}}").fill(Map.of("files", List.of())))
                .hasMessageContaining("no value for 'files'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "echo '{{x}}'          | single quotes",
                "echo \"a {{x}}\"      | double quotes",
                "echo \"$(a \"{{x}}\")\" | double quotes",
                "echo \"(a {{x}})\"    | double quotes",
                "echo `a {{x}}`        | backquotes",
                "echo \"`a {{x}}`\"    | backquotes",
                "echo \\{{x}}          | follows '\\'",
                "echo ${{x}}           | follows '$'",
                "echo a # {{x}}        | a comment",
                "echo $'it\\'s {{x}}'  | what follows $'",
                "echo \"$(case a in a) echo \"{{x}}\";; esac)\" | 'case' within '(…)'",
                "(a);# {{x}}           | a comment",
                "echo \"$(a #{{x}}      | a comment",
                "echo $((1 + {{x}}))   | '((…))'",
                "echo $(( (1 + {{x}})  | '((…))'",
                "echo \"$((1 + {{x}}    | '((…))'",
                "(({{x}} > 1))         | '((…))'",
                "echo $((1 + 2)) {{x}} | none",
                "echo a#b $# '# ' {{x}} | none",
                "echo \"a # b\" \\# {{x}} | none",
                "echo 'a'\\'{{x}}      | none",
                "echo \\\"{{x}}        | none",
                "echo \"$(a {{x}})\"   | none",
                "echo $(a '(' {{x}})   | none",
                "(a; b {{x}})          | none",
                "echo \"'\" {{x}}      | none",
                "grep 'a$' \"$'\" {{x}} | none",
                "case a in a) b {{x}};; esac | none"
            })
    void tellsWhereNoValueCanBePutInSafely(String line, String fault) {
        assertThat(FilledLine.of(line).fault().orElse("none")).contains(fault);
    }

    @Test
    void leavesBracesAloneThatAreNoPlaceholder() {
        String line = "docker ps --format '{{.Names}}' --filter {name} | awk '{print $1}'";

        assertThat(FilledLine.of(line).names()).isEmpty();
        assertThat(FilledLine.of(line).fill(Map.of())).isEqualTo(line);
    }

    /** Released diagrams have such commands. */
    @Test
    void leavesAloneTheWordsThatEndAPartOfAGoTemplate() {
        String line = "docker inspect -f '{{range .Mounts}}{{.Source}}{{println}}{{else}}none{{end}}' db";
        Map<String, List<String>> values = Map.of("end", List.of("10 pm"));

        assertThat(FilledLine.of(line).fault()).isEmpty();
        assertThat(FilledLine.of(line).names()).isEmpty();
        assertThat(FilledLine.of(line).fill(values)).isEqualTo(line);
        assertThat(FilledLine.of("at {{end}}").fill(values)).isEqualTo("at '10 pm'");
        assertThat(FilledLine.of("Don't work until {{end}}").asText(values)).isEqualTo("Don't work until 10 pm");
    }

    @Test
    void showsAGapForAValueThatIsNotKnownYet() {
        FilledLine line = FilledLine.of("ceph osd ok-to-stop {{osds}} --pool {{pool}}");

        assertThat(line.names()).containsExactly("osds", "pool");
        assertThat(line.preview(Map.of("pool", List.of("a b"))))
                .isEqualTo(new FilledLine.Preview(List.of("ceph osd ok-to-stop ", " --pool 'a b'"), List.of("osds")));
    }
}
