package io.quiesce.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.FindingCode;
import io.quiesce.run.plan.ShownFinding;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Assertions by code and values on the findings that the approver of a plan sees. */
public final class ShownFindings {

    /** Stands for a value, or a part of one, that the test cannot know, such as a port. */
    public static final String ANY = "\0";

    private static final String SUBJECT = "the view of a plan";

    private final List<ShownFinding> findings;

    /** @param planView the JSON of the variable {@code planView} */
    public ShownFindings(String planView) {
        findings = List.of(Json.read(SUBJECT, Json.readTree(SUBJECT, planView).path("findings"), ShownFinding[].class));
    }

    /** Waits for the run's approval task. */
    public static ShownFindings of(Run run) {
        return new ShownFindings(run.shown("Task_ApprovePlan", "planView").asText());
    }

    /** Returns a regular expression for the finding's sentence, for messages that quote it. */
    public static String sentence(FindingCode code, Object... values) {
        return Stream.of(code.text(values).split(ANY, -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
    }

    /** @param values all of the code's values, or none to accept any */
    public ShownFindings assertHas(FindingCode code, Object... values) {
        assertThat(findings).anyMatch(finding -> matches(finding, code, values), describe(code, values));
        return this;
    }

    /** Like {@link #assertHas}, and the finding must block the plan. */
    public ShownFindings assertBlocks(FindingCode code, Object... values) {
        assertThat(findings)
                .anyMatch(
                        finding -> finding.severity().equals("blocks") && matches(finding, code, values),
                        "blocking " + describe(code, values));
        return this;
    }

    public ShownFindings assertLacks(FindingCode code) {
        assertThat(findings).extracting(ShownFinding::code).doesNotContain(code.id());
        return this;
    }

    /** Asserts that a finding with this code blocks the plan, and that the refusal of the approval quotes it. */
    public void assertRefusedFor(FindingCode code, Desk.Answer refusal) {
        assertBlocks(code);
        assertThat(findings)
                .filteredOn(finding -> matches(finding, code))
                .anySatisfy(finding -> assertThat(refusal.message()).contains(finding.text()));
    }

    private static boolean matches(ShownFinding finding, FindingCode code, Object... values) {
        return code.id().equals(finding.code())
                && (values.length == 0 || finding.text().matches("(?s)" + sentence(code, values)));
    }

    private static String describe(FindingCode code, Object[] values) {
        return code.id() + " " + List.of(values).toString().replace(ANY, "*");
    }
}
