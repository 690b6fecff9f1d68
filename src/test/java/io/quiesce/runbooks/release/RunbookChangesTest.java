package io.quiesce.runbooks.release;

import static io.quiesce.runbooks.rules.drawn.StepChanges.Cause.PHASE_NOT_CALLED;
import static io.quiesce.runbooks.rules.drawn.StepChanges.Cause.REMOVED;
import static io.quiesce.runbooks.rules.drawn.StepChanges.Cause.UNREACHABLE;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.runbooks.Modeler;
import io.quiesce.runbooks.deploy.RunbookContent;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.folder.FileSet;
import io.quiesce.runbooks.folder.ShippedFiles;
import io.quiesce.runbooks.rules.drawn.DiagramDifference;
import io.quiesce.runbooks.rules.drawn.StepChanges.ChangedField;
import io.quiesce.runbooks.rules.drawn.StepChanges.ChangedStep;
import io.quiesce.runbooks.rules.drawn.StepChanges.DroppedSteps;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class RunbookChangesTest {

    private static final FileSet SHIPPED = ShippedFiles.inJar().readAll();
    private static final String HOSTS = "hosts-shutdown";
    private static final String CEPH = "ceph-shutdown";
    private static final String SCRIPT = "scripts/ceph/check-quorum.py";
    private static final String ARROW = "Flow_Clients_Services";

    private final Map<String, FileText> files = new TreeMap<>();

    @Test
    void anUneditedRunbookHasNoChanges() {
        download(CEPH);

        assertThat(changes(CEPH).isEmpty()).isTrue();
    }

    @Test
    void eachChangedFieldHasItsOldAndNewValue() {
        download(HOSTS);
        edit(
                HOSTS + ".bpmn",
                text -> text.replace("\"operator,approver\"", "\"operator,approver,editor\"")
                        .replaceFirst("(?s)(id=\"Call_Applications\".*?sourceExpression=)\"all\"", "$1\"standby\""));

        assertThat(changes(HOSTS).steps().changed())
                .containsExactly(
                        changed(
                                HOSTS,
                                "Approve plan",
                                "candidateGroups",
                                "operator,approver",
                                "operator,approver,editor"),
                        changed(HOSTS, "Stop applications", "input nodes", "all", "standby"));
    }

    @Test
    void anInputThatIsMovedToWhereTheEngineIgnoresItHasChanged() {
        download(HOSTS);
        edit(
                HOSTS + ".bpmn",
                text -> text.replaceFirst(
                        "<camunda:in sourceExpression=\"all\" target=\"nodes\" />",
                        "<camunda:inputOutput>$0</camunda:inputOutput>"));

        assertThat(changes(HOSTS).steps().changed())
                .flatExtracting(ChangedStep::fields)
                .contains(new ChangedField("input nodes", "all", null));
    }

    @Test
    void aNewLabelChangesOnlyItsOwnStep() {
        download(HOSTS);
        edit(HOSTS + ".bpmn", text -> text.replace("name=\"Stop applications\"", "name=\"Stop ledger\""));

        assertThat(changes(HOSTS).steps().changed())
                .containsExactly(changed(HOSTS, "Stop ledger", "name", "Stop applications", "Stop ledger"));
    }

    @Test
    void theFieldsOfTheProcessAndItsErrorsCountToo() {
        download(HOSTS);
        edit(HOSTS + ".bpmn", text -> text.replace("P180D", "P1D").replaceFirst("errorCode=\"[^\"]+", "errorCode=\"x"));

        assertThat(changes(HOSTS).steps().changed())
                .flatExtracting(ChangedStep::fields)
                .extracting(ChangedField::after)
                .containsExactly("P1D", "x");
    }

    @Test
    void aDeletedArrowDropsTheStepsAndPhasesBehindIt() {
        download(CEPH);
        edit(CEPH + ".bpmn", text -> Modeler.deleteArrow(text, ARROW));

        RunbookChanges changes = changes(CEPH);

        assertThat(changes.steps().dropped())
                .contains(new DroppedSteps(CEPH, UNREACHABLE, List.of("Stop Ceph daemons", "Shut down hosts")))
                .filteredOn(steps -> steps.cause() == PHASE_NOT_CALLED)
                .extracting(DroppedSteps::process)
                .contains("ceph-stop-services", "shut-down-hosts")
                .doesNotContain("run-command");
        assertThat(changes.steps().changed())
                .containsExactly(changed(
                        CEPH, "Stop clients and set noout", "arrows", "to Stop Ceph daemons (Call_Services)", null));
    }

    @Test
    void aStepThatIsTakenOutOfAPhaseIsDropped() {
        download(CEPH);
        edit("ceph-stop-clients.bpmn", text -> withCommand(text, "Call_ClientsLeft"));
        FileSet released = new FileSet(files);

        edit("ceph-stop-clients.bpmn", text -> Modeler.bypass(text, "Call_Added"));
        assertThat(RunbookChanges.between(CEPH, released, new FileSet(files))
                        .steps()
                        .dropped())
                .containsExactly(new DroppedSteps("ceph-stop-clients", UNREACHABLE, List.of("Sync disks")));

        assertThat(RunbookChanges.between(CEPH, released, SHIPPED).steps().dropped())
                .containsExactly(new DroppedSteps("ceph-stop-clients", REMOVED, List.of("Sync disks")));
    }

    @Test
    void onlyAStepThatCanRunIsAdded() {
        download(HOSTS);
        String shipped = text(HOSTS + ".bpmn");

        edit(HOSTS + ".bpmn", text -> withCommand(text, "Call_Applications"));
        assertThat(changes(HOSTS).steps().changed())
                .filteredOn(ChangedStep::added)
                .singleElement()
                .satisfies(step -> assertThat(step.fields()).contains(new ChangedField("input command", null, "sync")));

        edit(HOSTS + ".bpmn", text -> Modeler.bypass(text, "Call_Added"));
        assertThat(changes(HOSTS).isEmpty()).isTrue();
        assertThat(DiagramDifference.between(HOSTS, shipped, text(HOSTS + ".bpmn")))
                .isEmpty();
    }

    @Test
    void theAuditLogNamesAStepThatHasLostItsArrowAsRemoved() {
        download(CEPH);
        RunbookContent released = new RunbookContent(files);
        edit(CEPH + ".bpmn", text -> Modeler.deleteArrow(text, ARROW));

        assertThat(VersionComparison.compare(CEPH, 1, released, new RunbookContent(files))
                        .removedSteps())
                .contains("Stop Ceph daemons", "Shut down hosts");
    }

    @Test
    void aCopyIsComparedWithItsOriginal() {
        download(CEPH);
        edit(
                CEPH + ".bpmn",
                text -> Modeler.bypass(text, "Call_Services").replace("\"ceph-shutdown\"", "\"ceph-shutdown-rack-9\""));

        assertThat(changes("ceph-shutdown-rack-9").steps().dropped())
                .contains(new DroppedSteps("ceph-shutdown-rack-9", UNREACHABLE, List.of("Stop Ceph daemons")));
    }

    @Test
    void aScriptAndAFormShowOnlyTheirChangedLines() {
        download(CEPH);
        edit(SCRIPT, text -> text.replace("\n", "\r\n") + "print('a\rb')\r\n");
        edit(
                "ceph-shutdown-start.form",
                text -> text.replace("\"Reason\"", "\"Ticket\"").replace("\n", ""));

        assertThat(changes(CEPH).files())
                .extracting(
                        FileDiff::path,
                        file -> file.lines().stream()
                                .filter(line -> line.startsWith("+") || line.startsWith("-"))
                                .map(line -> line.replace(" ", ""))
                                .toList())
                .containsExactlyInAnyOrder(
                        tuple(SCRIPT, List.of("+print('a\rb')")),
                        tuple("ceph-shutdown-start.form", List.of("-\"label\":\"Reason\",", "+\"label\":\"Ticket\",")));
    }

    @Test
    @Timeout(30)
    void aHugeChangeGetsNoDiffButTheOtherFilesDo() {
        download(CEPH);
        edit(SCRIPT, text -> IntStream.range(0, 500_000).mapToObj(n -> "# " + n).collect(joining("\n")));
        edit("scripts/ceph/check-roles.py", text -> text + "# ours\n");

        assertThat(changes(CEPH).files())
                .extracting(FileDiff::path, FileDiff::tooLarge)
                .containsExactly(tuple("scripts/ceph/check-roles.py", false), tuple(SCRIPT, true));
    }

    private static String withCommand(String diagram, String after) {
        return Modeler.addCommand(diagram, after, "Sync disks", "sync");
    }

    private static ChangedStep changed(String process, String step, String field, String before, String after) {
        return new ChangedStep(process, step, false, List.of(new ChangedField(field, before, after)));
    }

    private void download(String runbook) {
        SHIPPED.usedBy(runbook).forEach(file -> files.put(file.path(), FileText.of(file.text())));
    }

    private String text(String path) {
        return files.get(path).text();
    }

    private void edit(String path, UnaryOperator<String> edit) {
        files.put(path, FileText.of(edit.apply(text(path))));
    }

    private RunbookChanges changes(String runbook) {
        return RunbookChanges.between(runbook, SHIPPED, new FileSet(files));
    }
}
