package io.quiesce.runbooks.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.HarmlessEdits;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HarmlessEditsTest {

    @Test
    void areAccepted() {
        List<Edit> edits = Edit.chosen(Stream.concat(HarmlessEdits.all(), HarmlessEdits.ofForms()))
                .toList();

        Map<String, List<Violation>> refused = edits.parallelStream()
                .map(edit -> Map.entry(edit.toString(), edit.broken()))
                .filter(edit -> !edit.getValue().isEmpty())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, other) -> one));

        assertThat(edits).hasSizeGreaterThanOrEqualTo(80);
        assertThat(refused).isEmpty();
    }
}
