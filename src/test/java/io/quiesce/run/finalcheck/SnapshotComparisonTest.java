package io.quiesce.run.finalcheck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.api.FinalCheck.Compared;
import io.quiesce.core.api.FinalCheck.Verdict;
import io.quiesce.core.facts.CheckReport;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.run.finalcheck.Services.Instance;
import io.quiesce.run.finalcheck.Services.Placement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotComparisonTest {

    private static final Set<String> NODES = Set.of("a", "b", "c");
    private static final Services HOSTS = new Services(
            Services.HOST,
            Placement.FIXED,
            "",
            NODES.stream().map(node -> new Instance(node, node)).toList(),
            Map.of());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # placement | before | after | unread | intended | verdicts
        FIXED       | a      | a     |        |          | same
        FIXED       | a      | b     |        |          | lost
        FIXED       | a      |       |        | a        | intended
        FIXED       | a      |       | a      |          | unknown
        FIXED       | a      |       | b      |          | lost
        FIXED       | gone   |       |        |          |
        MOVABLE     |        | a     |        |          |
        MOVABLE     | a      | b     |        |          | noted
        MOVABLE     | a b    | b     |        |          | lost same
        MOVABLE     | a b    | c     |        |          | noted lost
        MOVABLE     | a b    |       |        | a        | intended lost
        ANYWHERE    | a b    | b a   |        |          | same
        ANYWHERE    | a b    | b     |        |          | noted
        ANYWHERE    | a      |       |        | a        | lost
        ANYWHERE    | a      |       |        | ledger   | intended
        ANYWHERE    | a      |       | b      |          | unknown
        """)
    void judgesAServiceByWhereItMustRun(
            Placement placement, String before, String after, String unread, String intended, String verdicts) {
        assertThat(compare(ledger(placement, before, null), ledger(placement, after, unread), List.of(), intended))
                .extracting(row -> row.verdict().name())
                .isEqualTo(words(verdicts));
    }

    /** A result is its status and its objects. An object with an at sign also names a node. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # before       | after                 | intended | verdict
        OK             | OK                    |          | same
        OK             | WARNING               |          | lost
        OK             | UNKNOWN               | a        | unknown
        UNKNOWN        | CRITICAL              |          | noted
        WARNING x      | OK                    |          | noted
        WARNING x y    | WARNING x             |          | same
        WARNING x      | WARNING y             |          | lost
        WARNING x      | WARNING x y           | y        | intended
        WARNING x      | CRITICAL x            |          | lost
        CRITICAL x     | WARNING y             |          | noted
        WARNING x      | WARNING x skew        |          | noted
        OK             | WARNING x skew        |          | lost
        OK             | CRITICAL skew         |          | lost
        OK             | WARNING x@a standby   | a        | intended
        WARNING y@b    | WARNING x@a y@b       | a        | intended
        WARNING y@b    | WARNING x@a y@b z@b   | a        | lost
        OK             | CRITICAL x@a          | a        | lost
        OK             | WARNING x             | gone     | lost
        """)
    void judgesACheckByItsStatusAndObjects(String before, String after, String intended, Verdict verdict) {
        assertThat(compare(check(before, "a leads."), check(after, "b leads."), List.of(), intended))
                .extracting(Compared::verdict)
                .containsExactly(verdict);
    }

    @Test
    void namesAStoppedApplicationOnceAlthoughItIsAnOpenChangeToo() {
        List<OpenChange> open = List.of(
                OpenChange.of("a", OpenChange.APPLICATION, "ledger", "ledger is stopped"),
                OpenChange.of("", OpenChange.DRAWN, "noout", "noout is set"));

        List<Compared> rows =
                compare(ledger(Placement.MOVABLE, "a", null), ledger(Placement.MOVABLE, null, null), open, null);

        assertThat(rows)
                .allMatch(row -> row.verdict() == Verdict.lost)
                .extracting(Compared::name)
                .containsExactly("ledger", "noout");
    }

    @Test
    void cannotTellWhatRunsOnASilentHost() {
        assertThat(compare(ledger(Placement.MOVABLE, "a", null), Snapshot.EMPTY, List.of(), null))
                .extracting(Compared::verdict)
                .containsExactly(Verdict.unknown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    # subject | after     | intended | problem                                    | state
    cluster   | WARNING x |          | the check Health has got worse (Slow)      | Slow. New: x.
    b         | UNKNOWN   |          | the check Health on b is inconclusive (Slow)   | Slow.
    b         | WARNING   | a        | the check Health on b has got worse (Slow) | Slow.
    b         | CRITICAL  | b        | ''                                         | Slow.
    """)
    void namesTheCheckAndItsNode(String subject, String after, String intended, String problem, String state) {
        assertThat(compare(check(subject, "OK", "Fine."), check(subject, after, "Slow."), List.of(), intended))
                .extracting(Compared::problem, Compared::after)
                .containsExactly(tuple(problem, state));
    }

    @Test
    void aListThatWasCutHasNoNewObjects() {
        CheckResult cut = new CheckResult(
                "Health",
                "cluster",
                CheckStatus.WARNING,
                "Slow.",
                List.of(),
                List.of(),
                null,
                null,
                "",
                true,
                List.of());

        assertThat(compare(new Snapshot(List.of(HOSTS), List.of(cut)), check("WARNING x", "Slow."), List.of(), null))
                .extracting(Compared::verdict)
                .containsExactly(Verdict.same);
    }

    @Test
    void namesEachLoss() {
        Snapshot hosts = new Snapshot(List.of(HOSTS), List.of());
        List<OpenChange> open = List.of(
                OpenChange.of("b", OpenChange.DRAWN, "lb", "depooled"),
                OpenChange.of("", OpenChange.DRAWN, "noout", "noout is set"));

        assertThat(new SnapshotComparison(hosts, Snapshot.EMPTY, Set.of("a"), open, Intent.NONE, Set.of()).rows())
                .extracting(Compared::problem, Compared::after)
                .containsExactlyInAnyOrder(
                        tuple("host a does not answer", "no answer"),
                        tuple("depooled on b", "depooled"),
                        tuple("noout is set", "noout is set"));
        assertThat(compare(ledger(Placement.FIXED, "a", null), hosts, List.of(), null))
                .extracting(Compared::problem, Compared::after)
                .containsExactly(tuple("application ledger on a is out of service", "out of service"));
        assertThat(compare(ledger(Placement.ANYWHERE, "a", null), Snapshot.EMPTY, List.of(), null))
                .extracting(Compared::before, Compared::verdict)
                .containsExactly(tuple("on a", Verdict.unknown));
    }

    @ParameterizedTest
    @CsvSource({", intended", "b, noted intended"})
    void anIntendedOpenChangeIsHiddenOnlyByARowAboutTheSameLoss(String runsOn, String verdicts) {
        List<OpenChange> open = List.of(OpenChange.of("", OpenChange.DRAWN, "ledger", "ledger is frozen"));

        assertThat(compare(
                        ledger(Placement.ANYWHERE, "a", null),
                        ledger(Placement.ANYWHERE, runsOn, null),
                        open,
                        "ledger"))
                .extracting(row -> row.verdict().name())
                .isEqualTo(words(verdicts));
    }

    @Test
    void aCheckThatIsOkOnANodeThatMayBeOutIsUnchanged() {
        assertThat(compare(check("a", "OK", "Fine."), check("a", "OK", "Fine."), List.of(), "a"))
                .extracting(Compared::verdict)
                .containsExactly(Verdict.same);
    }

    private static List<Compared> compare(Snapshot before, Snapshot after, List<OpenChange> open, String intended) {
        Set<String> names = Set.copyOf(words(intended));
        return new SnapshotComparison(before, after, NODES, open, new Intent(names, names, Set.of()), Set.of("skew"))
                .rows().stream()
                        .filter(row -> !row.kind().equals(Services.HOST))
                        .toList();
    }

    private static Snapshot ledger(Placement placement, String nodes, String unread) {
        List<Instance> running =
                words(nodes).stream().map(node -> new Instance("ledger", node)).toList();
        return new Snapshot(
                List.of(
                        HOSTS,
                        new Services(
                                "application",
                                placement,
                                "",
                                running,
                                unread == null ? Map.of() : Map.of(unread, "timeout"))),
                List.of());
    }

    private static Snapshot check(String result, String sentence) {
        return check("cluster", result, sentence);
    }

    private static Snapshot check(String subject, String result, String sentence) {
        CheckReport report = new CheckReport("Health", subject);
        words(result).stream().skip(1).map(object -> object.split("@", -1)).forEach(parts -> {
            report.object(parts[0], sentence);
            if (parts.length > 1) {
                report.node(parts[1], parts[0]);
            }
        });
        return new Snapshot(
                List.of(HOSTS),
                List.of(report.build(CheckStatus.valueOf(words(result).get(0)), sentence)));
    }

    private static List<String> words(String text) {
        return text == null ? List.of() : List.of(text.split(" "));
    }
}
