package io.quiesce.runbooks.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.rules.model.DeploymentFault;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Submission;
import io.quiesce.runbooks.rules.model.Violation;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A whole runbook, with files as people save them and hand them in. */
class SubmissionTest {

    private static final String ASSESS = "vxvm-assess-recovery";
    private static final String DIAGRAM = "processes/" + ASSESS + ".bpmn";
    private static final String WATCH = "processes/watch-recovery.bpmn";
    private static final String START = "forms/" + ASSESS + "-start.form";

    private final Map<String, String> runbook = Shipped.runbook(ASSESS);

    // ---- files as people save them

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void isReadWithAByteOrderMark(String encoding) {
        assertThat(saved("\uFEFF", Charset.forName(encoding))).isEmpty();
    }

    @Test
    void namesWhatIsWrongWithAFileThatIsNotInTheEncodingThatItNames() {
        Map<String, FileText> files = texts(runbook);
        String diagram = runbook.get(WATCH).replace("Watch recovery", "Genesung ansehen für alle");
        files.put(WATCH, FileText.of(diagram.getBytes(StandardCharsets.ISO_8859_1)));

        assertThat(faults(files))
                .singleElement()
                .satisfies(fault -> assertThat(fault)
                        .startsWith(WATCH + " [unreadable-file]: It is not UTF-8: line ")
                        .endsWith(" has a character in another encoding. Save it as UTF-8."));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Watch.BPMN", "watch-recovery.xml", "watch-recovery.bpmn20.xml", "watch-recovery", "a/b.txt"})
    void findsADiagramUnderAnyName(String name) {
        Map<String, String> renamed = Shipped.without(runbook, WATCH);
        renamed.put(name, runbook.get(WATCH));

        assertThat(Shipped.broken(renamed)).isEmpty();
    }

    @Test
    void namesTheEngineThatADiagramIsMadeFor() {
        Map<String, String> operaton = Shipped.edited(
                runbook,
                DIAGRAM,
                text -> text.replace("http://camunda.org/schema/1.0/bpmn", "http://operaton.org/schema/1.0/bpmn"));

        assertThat(faults(texts(operaton)))
                .containsExactly(
                        DIAGRAM
                                + " [unreadable-file]: The diagram is made for Operaton (http://operaton.org/schema/1.0/bpmn), so this engine"
                                + " cannot read its steps, forms and settings. Draw it in Camunda Modeler as a diagram for Camunda 7.");
    }

    @Test
    void namesTheProcessThatIsNotExecutable() {
        Map<String, String> drawing =
                Shipped.swapped(runbook, WATCH, "isExecutable=\"true\"", "isExecutable=\"false\"");

        assertThat(Shipped.broken(Map.of(WATCH, String.valueOf(drawing.get(WATCH)))))
                .singleElement()
                .extracting(Violation::element, Violation::remedy)
                .containsExactly("watch-recovery", "Set 'Executable' of the process, or of its pool.");
        assertThat(Shipped.broken(drawing))
                .singleElement()
                .extracting(Violation::problem)
                .isEqualTo("The process 'watch-recovery', which it calls, is not executable.");
    }

    // ---- tenants

    @Test
    void isRefusedIfItNamesATenant() {
        assertThat(Shipped.broken(new Submission(texts(runbook), Optional.of("acme"))))
                .singleElement()
                .extracting(Violation::rule, Violation::remedy)
                .containsExactly(Rule.TENANT_GIVEN, "Leave 'Tenant ID' empty.");
    }

    // ---- all faults at once, each once

    @Test
    void namesTheFaultsOfAllFilesThoughOneCannotBeRead() {
        Map<String, String> broken = Shipped.swapped(runbook, DIAGRAM, " camunda:historyTimeToLive=\"P180D\"", "");
        broken.put(WATCH, broken.get(WATCH).replace("</bpmn:process>", ""));
        broken.put(START, "{");

        assertThat(Shipped.broken(broken))
                .extracting(Violation::file, Violation::rule)
                .containsExactlyInAnyOrder(
                        tuple(START, Rule.UNREADABLE_FILE),
                        tuple(DIAGRAM, Rule.HISTORY_TIME_TO_LIVE),
                        tuple(WATCH, Rule.UNREADABLE_FILE));
    }

    @Test
    void doesNotCallAPhaseUncalledWhoseCallerCannotBeRead() {
        Map<String, String> broken = new TreeMap<>(runbook);
        broken.put(DIAGRAM, broken.get(DIAGRAM).replace("</bpmn:process>", ""));

        assertThat(Shipped.broken(broken)).extracting(Violation::file).containsExactly(DIAGRAM);
    }

    @Test
    void namesAFormThatIsMissingOnceWhereverItIsShown() {
        String form = "forms/resolve-failure.form";
        Map<String, String> without = Shipped.without(Shipped.runbook("open-vstorage-shutdown"), form);

        assertThat(Shipped.broken(without)).hasSizeGreaterThan(2);
        assertThat(faults(texts(without))).hasSize(1);
    }

    private List<Violation> saved(String mark, Charset encoding) {
        Map<String, FileText> files = new TreeMap<>();
        runbook.forEach((name, text) -> files.put(name, FileText.of((mark + text).getBytes(encoding))));
        return Shipped.broken(new Submission(files, Optional.empty()));
    }

    private static Map<String, FileText> texts(Map<String, String> resources) {
        return new TreeMap<>(Shipped.submission(resources).files());
    }

    private static List<String> faults(Map<String, FileText> files) {
        return DeploymentFault.groupByCause(Shipped.broken(new Submission(files, Optional.empty()))).stream()
                .map(DeploymentFault::sentence)
                .toList();
    }
}
