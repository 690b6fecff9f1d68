package io.quiesce.web.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.runbooks.forms.FormReader;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StartFormTest {

    private static final FormReader READER = new FormReader();

    private static final String OWN_FIELDS = """
            {"type": "select", "key": "cluster", "values": []},
            {"type": "textfield", "key": "comment", "label": "Ticket", "validate": {"required": true, "pattern": "^CHG"}},
            {"type": "group", "components": [{"type": "number", "key": "racks", "label": "Racks"}]},
            {"type": "radio", "key": "pace", "label": "Pace", "values": [{"value": "slow", "label": "Slow"}]},
            {"type": "checkbox", "key": "notify", "label": "Notify", "defaultValue": true}""";

    private static Optional<StartForm> read(String components) {
        return StartForm.read(READER, "{\"components\": [" + components + "]}", "ceph-lab", Map.of());
    }

    private final StartForm form = read(OWN_FIELDS).orElseThrow();

    @Test
    void showsEveryShippedStartForm() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("forms"), "*-start.form")) {
            assertThat(files.iterator())
                    .toIterable()
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(StartForm.read(READER, Files.readString(file), "ceph-lab", Map.of()))
                            .as(file.toString())
                            .isPresent());
        }
    }

    @Test
    void sendsAUsersOwnFieldsWithTheTypesThatTasklistSends() {
        assertThat(form.variables(Map.of("comment", "CHG-1", "racks", "3", "pace", "slow", "other", "x")))
                .isEqualTo(
                        Map.of("cluster", "ceph-lab", "comment", "CHG-1", "racks", 3, "pace", "slow", "notify", false));
        assertThat(form.fields().get(0).limit("pattern")).isEqualTo("^CHG");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "comment | \" \" | 'Ticket' is empty, expected a value.",
                "racks   | many  | 'Racks' is 'many', expected a number.",
                "pace    | fast  | 'Pace' is 'fast', expected one of slow.",
                "notify  | on    | 'Notify' is 'on', expected true or false."
            })
    void refusesAWrongValue(String key, String value, String sentence) {
        Map<String, String> sent = key.equals("comment") ? Map.of(key, value) : Map.of("comment", "CHG-1", key, value);

        assertThatThrownBy(() -> form.variables(sent))
                .isInstanceOf(RequestRefused.class)
                .hasMessage(sentence);
    }

    @Test
    void aRefusedFormKeepsWhatWasTypedAndAClearedTick() {
        assertThat(form.filledWith(Map.of("comment", "CHG-1")).fields())
                .extracting(StartField::text)
                .containsExactly("CHG-1", "", "", "");
    }

    @Test
    void addsPlanOnlyOnce() {
        assertThat(form.withPlanOnly().withPlanOnly().fields())
                .extracting(each -> each.field().key())
                .containsOnlyOnce("planOnly");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"type\": \"datetime\", \"key\": \"at\"}",
                "{\"type\": \"textfield\", \"key\": \"ticket.number\"}",
                "{\"type\": \"textfield\", \"key\": \"why\", \"conditional\": {\"hide\": \"=notify\"}}",
                "{\"type\": \"textfield\", \"key\": \"site\", \"readonly\": true}",
                "{\"type\": \"select\", \"key\": \"rack\", \"valuesExpression\": \"=[site]\"}"
            })
    void leavesToTasklistWhatNeedsFormJs(String component) {
        assertThat(read(component)).isEmpty();
    }
}
