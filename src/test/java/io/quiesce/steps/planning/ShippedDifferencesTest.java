package io.quiesce.steps.planning;

import static io.quiesce.core.facts.Finding.informs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.StepKind;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.yaml.InventoryFile;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.RowMark;
import io.quiesce.run.plan.WholePlan;
import io.quiesce.runbooks.deploy.DiagramCode;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.steps.Drawing;
import io.quiesce.steps.preflight.DiagramPreflightResult;
import io.quiesce.steps.preflight.DrawnPlanner;
import io.quiesce.steps.support.RunScope;
import io.quiesce.support.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShippedDifferencesTest {

    private static final String RELEASE_HOST = "ceph-release-host.bpmn";
    private static final Map<String, FileText> SHIPPED = new TreeMap<>();
    private static RunScope scope;

    private record Compared(List<DrawnRow> rows, List<Finding> findings) {

        List<DrawnRow> marked() {
            return rows.stream().filter(row -> row.mark() != RowMark.NONE).toList();
        }

        String hash() {
            return new WholePlan(new DiagramPreflightResult("ceph", false, List.of()), rows).hash();
        }
    }

    @BeforeAll
    static void readShippedDiagrams(@TempDir Path folder) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("processes"))) {
            files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(
                            "(ceph-|run-command|wait-until\\.|shut-down|stop-appl|switch-on|start-appl).*"))
                    .forEach(name -> SHIPPED.put(name, FileText.of(DrawnRuns.shipped(name))));
        }
        Files.createFile(folder.resolve("empty"));
        Path inventory = Files.writeString(folder.resolve("inventory.yml"), """
                quiesce:
                  ssh: { user: root, identity: empty, known-hosts: empty }
                  clusters:
                    - name: ceph
                      stack: ceph
                      nodes:
                        - { name: p1, address: 127.0.0.1, port: 10004, roles: [mon, mgr, mds, osd, rgw, client] }
                """);
        Cluster cluster = InventoryFile.read(inventory, Stacks.KNOWN).require("ceph");
        scope = PlanFixtures.scope(cluster, Map.of("node", "p1"));
    }

    private static Compared compare(String runbook, Map<String, FileText> files, Map<String, FileText> shipped) {
        DrawnRunbook drawn = DrawnRunbook.of(runbook, files, shipped, PlanFixtures.STEPS);
        Map<String, List<String>> values = Map.of("node", List.of("p1"));
        return new Compared(
                ShippedDifferences.marked(
                        DrawnPlanner.plan(drawn.outline().actions(), scope, values)
                                .rows(),
                        DrawnPlanner.plan(drawn.shippedActions(), scope, values).rows()),
                drawn.differences().stream().map(ShippedDifferences::finding).toList());
    }

    private static Compared edited(String runbook, String file, UnaryOperator<String> edit) {
        Map<String, FileText> files = new TreeMap<>(SHIPPED);
        String text = edit.apply(DrawnRuns.shipped(file));
        assertThat(text).isNotEqualTo(DrawnRuns.shipped(file));
        files.put(file, FileText.of(text));
        return compare(runbook, files, SHIPPED);
    }

    private static Compared redrawn(Drawing shipped, Drawing edited) {
        return compare(
                "x", Map.of("x.bpmn", FileText.of(edited.text())), Map.of("x.bpmn", FileText.of(shipped.text())));
    }

    /** Leads the flow into an activity to its successor, so that no run reaches it. */
    private static String bypass(String diagram, String activity) {
        Matcher out = Pattern.compile("sourceRef=\"" + activity + "\" targetRef=(\"\\w+\")")
                .matcher(diagram);
        assertThat(out.find()).isTrue();
        return diagram.replace("targetRef=\"" + activity + "\"", "targetRef=" + out.group(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ceph-shutdown", "ceph-restart", "ceph-stop-host", "ceph-start-host"})
    void aShippedRunbookHasNoMarksHoweverItIsLaidOutOrLabelled(String runbook) {
        Compared plan = edited(
                runbook,
                runbook + ".bpmn",
                text -> text.replace(" x=\"", " x=\"1")
                        .replaceAll(
                                "<camunda:properties>\\s*<camunda:property name=\"stage\"[^>]*>\\s*</camunda:properties>",
                                "")
                        .replace("name=\"Lock cluster\"", "name=\"Take lease\""));

        assertThat(plan.rows()).extracting(DrawnRow::kind).contains(StepKind.change);
        assertThat(plan.marked()).isEmpty();
        assertThat(plan.findings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ceph-shutdown", "ceph-restart", "ceph-stop-host", "ceph-start-host"})
    void aCopyWithOtherLabelsAndWithoutTemplatesIsNoChange(String runbook) {
        Map<String, FileText> released = new TreeMap<>();
        SHIPPED.keySet().forEach(file -> released.put(file, FileText.of(asReleased(DrawnRuns.shipped(file)))));

        Compared plan = compare(runbook, released, SHIPPED);

        assertThat(plan.marked()).isEmpty();
        assertThat(plan.findings()).isEmpty();
    }

    /** Keeps the labels of gateways and flows: the approver reads them as the condition of a step. */
    private static String asReleased(String diagram) {
        return diagram.replaceAll(" camunda:modelerTemplate(Version)?=\"[^\"]*\"", "")
                .replaceAll("(id=\"(?!Gateway|Flow)[A-Z]\\w+\" name=\")(?!Abort\")", "$1Old ")
                .replace("sourceExpression=\"${drainLimit}\"", "source=\"drainLimit\"");
    }

    @Test
    void aDeclaredQuestionThatNoLongerClosesByItselfIsAChange() {
        Compared plan = edited(
                "ceph-shutdown",
                "wait-until.bpmn",
                text -> text.replaceAll("<camunda:property name=\"closedBy\"[^>]*>", ""));

        assertThat(plan.findings()).extracting(Finding::subject).containsExactly("wait-until");
    }

    @Test
    void aGuardThatCanNoLongerFailIsMarkedWithItsShippedLine() {
        Drawing shipped = new Drawing("x").change("stop", "before", "ok-to-stop");

        Compared plan = redrawn(shipped, new Drawing("x").change("stop", "before", "ok-to-stop || true"));

        assertThat(plan.marked()).singleElement().satisfies(row -> {
            assertThat(row.kind()).isEqualTo(StepKind.check);
            assertThat(row.mark()).isEqualTo(RowMark.CHANGED);
            assertThat(row.what()).isEqualTo("ok-to-stop || true");
            assertThat(row.review().difference()).endsWith("ok-to-stop");
        });
        assertThat(plan.hash()).isNotEqualTo(redrawn(shipped, shipped).hash());
    }

    @Test
    void aGuardThatWasEmptiedStaysInThePlanAsRemoved() {
        Compared plan = redrawn(
                new Drawing("x").change("stop", "before", "ok-to-stop"), new Drawing("x").change("stop", "before", ""));

        assertThat(plan.marked()).singleElement().satisfies(row -> {
            assertThat(row.description()).startsWith("[removed, does not run]");
            assertThat(row.what()).isEqualTo("ok-to-stop");
            assertThat(row.mayRun()).isFalse();
        });
    }

    @Test
    void aWaitThatWasTakenOutOfAPhaseStaysInThePlanAsRemoved() {
        Matcher wait = Pattern.compile("<bpmn:callActivity id=\"(\\w+)\"[^>]*calledElement=\"wait-until\"")
                .matcher(DrawnRuns.shipped("ceph-stop-clients.bpmn"));
        assertThat(wait.find()).isTrue();

        Compared plan = edited("ceph-shutdown", "ceph-stop-clients.bpmn", text -> bypass(text, wait.group(1)));

        assertThat(plan.marked())
                .extracting(DrawnRow::kind, DrawnRow::mark)
                .containsExactly(tuple(StepKind.wait, RowMark.REMOVED));
        assertThat(plan.hash())
                .isNotEqualTo(compare("ceph-shutdown", SHIPPED, SHIPPED).hash());
    }

    /** An approval in advance covers only plans whose findings are notes. */
    @Test
    void aChangeWithoutARowIsANote() {
        Compared plan =
                edited("ceph-stop-host", RELEASE_HOST, text -> text.replace("retry,abandon", "retry,skip,abandon"));

        assertThat(plan.marked()).isEmpty();
        assertThat(plan.findings())
                .containsExactly(informs(
                        "ceph-release-host",
                        DiagramCode.DIFFERS_FROM_SHIPPED,
                        List.of(),
                        List.of("Resolve failure"),
                        List.of(),
                        List.of()));
    }

    @Test
    void anEditorsOwnRunbookHasMarksOnlyInTheShippedPhasesThatItCalls() {
        Map<String, FileText> files = new TreeMap<>(SHIPPED);
        files.put(
                "x.bpmn",
                FileText.of(new Drawing("x")
                        .change("mine")
                        .call("ceph-release-host")
                        .text()));
        files.put(RELEASE_HOST, FileText.of(bypass(DrawnRuns.shipped(RELEASE_HOST), "Call_KeepDataInPlace")));

        assertThat(compare("x", files, SHIPPED).marked())
                .extracting(DrawnRow::step, DrawnRow::mark)
                .containsExactly(tuple("Set noout on host", RowMark.REMOVED));
    }

    @Test
    void anAddedStepIsMarkedWhereItStands() {
        Compared plan = redrawn(
                new Drawing("x").change("a"), new Drawing("x").change("a").read("b"));

        assertThat(plan.rows())
                .extracting(DrawnRow::what, DrawnRow::mark)
                .containsExactly(tuple("a", RowMark.NONE), tuple("b", RowMark.ADDED));
    }

    @Test
    void aStepThatWasMovedIsMarkedAndTheOthersAreNot() {
        List<DrawnRow> shipped = compare("ceph-stop-host", SHIPPED, SHIPPED).rows();
        DrawnRow last = shipped.get(shipped.size() - 1);
        List<DrawnRow> lastFirst = Stream.concat(
                        Stream.of(last), shipped.stream().limit(shipped.size() - 1L))
                .toList();

        assertThat(new Compared(ShippedDifferences.marked(lastFirst, shipped), List.of()).marked())
                .extracting(DrawnRow::what, DrawnRow::mark)
                .containsExactly(tuple(last.what(), RowMark.CHANGED));
    }
}
