package io.quiesce.runbooks.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ProcessEngine;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the length limits against the tables of the engine and of Quiesce. */
class StoredTextKindTest {

    private static final Pattern TABLE =
            Pattern.compile("create table (\\w+) \\((.*?)\\n\\s*\\);", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private static final Pattern COLUMN = Pattern.compile(
            "(?m)^\\s*(\\w+)\\s+(?:character varying|n?varchar) ?\\((\\d+)\\)", Pattern.CASE_INSENSITIVE);

    /** The columns that store each text. A column without a table stands for all columns of that name. */
    private static List<String> columnsOf(StoredTextKind text) {
        return switch (text) {
            case FILE_NAME -> List.of("act_ge_bytearray.name_", "act_re_procdef.resource_name_");
            case NAMESPACE -> List.of("act_re_procdef.category_");
            case PROCESS_ID -> List.of("act_re_procdef.key_", "proc_def_key_", "process_def_key_", "runbook");
            case PROCESS_NAME -> List.of("act_re_procdef.name_");
            case VERSION_TAG -> List.of("version_tag_");
            case ELEMENT_ID ->
                List.of(
                        "act_id_",
                        "activity_id_",
                        "task_def_key_",
                        "start_act_id_",
                        "end_act_id_",
                        "work.step",
                        "command.step",
                        "decision.task",
                        "flow");
            case ELEMENT_NAME -> List.of("act_name_", "act_ru_task.name_", "act_hi_taskinst.name_");
            case DOCUMENTATION -> List.of("description_");
            case PERSON -> List.of("assignee_", "user_id_");
            case GROUP -> List.of("act_ru_identitylink.group_id_", "act_hi_identitylink.group_id_");
            case BUSINESS_KEY -> List.of("business_key_");
            case CHOICE -> List.of("choice");
            case EVENT_NAME -> List.of("event_name_");
            case TIMER -> List.of("job_configuration_", "job_def_configuration_");
            case VARIABLE_NAME -> List.of("act_ru_variable.name_", "act_hi_varinst.name_", "act_hi_detail.name_");
            case VALUE -> List.of("act_ru_variable.text_", "act_hi_varinst.text_", "act_hi_detail.text_");
            case FORM_ID -> List.of("act_re_camformdef.key_");
        };
    }

    /** The engine keeps the kind of a timer in front of its time. */
    private static final int KIND_OF_TIMER = "DURATION: ".length();

    @ParameterizedTest
    @EnumSource
    void isAsLongAsTheNarrowestOfItsColumns(StoredTextKind text) throws IOException {
        int beside = text == StoredTextKind.TIMER ? KIND_OF_TIMER : 0;

        List<Integer> all = new ArrayList<>();
        for (String column : columnsOf(text)) {
            List<Integer> widths = widths(column);
            assertThat(widths).as(column).isNotEmpty();
            all.addAll(widths);
        }
        assertThat(text.maxLength() + beside).isEqualTo(Collections.min(all));
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "postgres"})
    void findsTheTablesOfEachDatabase(String database) throws IOException {
        assertThat(columns(engineTables(database))).hasSizeGreaterThan(200);
    }

    private static List<Integer> widths(String column) throws IOException {
        String ours = "";
        for (Path migration : migrations()) {
            ours += Files.readString(migration) + "\n";
        }
        return Stream.of(engineTables("h2"), engineTables("postgres"), ours)
                .flatMap(tables -> columns(tables).entrySet().stream())
                .filter(found -> found.getKey().equals(column) || found.getKey().endsWith("." + column))
                .map(Map.Entry::getValue)
                .toList();
    }

    private static List<Path> migrations() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/main/resources/db/migration"))) {
            return files.toList();
        }
    }

    private static String engineTables(String database) throws IOException {
        String tables = "";
        for (String part : List.of("engine", "history")) {
            String file = "org/camunda/bpm/engine/db/create/activiti.%s.create.%s.sql".formatted(database, part);
            try (InputStream in = ProcessEngine.class.getClassLoader().getResourceAsStream(file)) {
                tables += new String(Objects.requireNonNull(in, file).readAllBytes(), StandardCharsets.UTF_8) + "\n";
            }
        }
        return tables;
    }

    private static Map<String, Integer> columns(String tables) {
        Map<String, Integer> columns = new TreeMap<>();
        Matcher table = TABLE.matcher(tables);
        while (table.find()) {
            Matcher column = COLUMN.matcher(table.group(2));
            while (column.find()) {
                columns.put(
                        (table.group(1) + "." + column.group(1)).toLowerCase(Locale.ROOT),
                        Integer.valueOf(column.group(2)));
            }
        }
        return columns;
    }
}
