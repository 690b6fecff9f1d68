package io.quiesce.runbooks;

import io.quiesce.core.basics.Starter;
import io.quiesce.run.Engine;
import io.quiesce.runbooks.deploy.CustomStartFields;
import io.quiesce.runbooks.questions.Respondent;
import io.quiesce.runbooks.release.RunbookVersions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/**
 * Starts runs from Java, most of them read-only, in the caller's transaction. The caller checks the person's rights. A {@link
 * ReadOnlyRunEndListener} learns of the end, and {@code Plans} and {@code PlanViews} have the plan under the run's id.
 */
@Component
public final class ReadOnlyStarts {

    /** The start variable that makes a run plan-only. */
    public static final String PLAN_ONLY = "planOnly";

    private static final List<String> OPERATOR = List.of("operator");

    private final RunbookVersions versions;
    private final CustomStartFields further;
    private final Engine engine;

    ReadOnlyStarts(RunbookVersions versions, CustomStartFields further, Engine engine) {
        this.versions = versions;
        this.further = further;
        this.engine = engine;
    }

    /**
     * Starts a plan-only run, and returns its id.
     *
     * @param variables the start variables, with cluster and reason
     * @throws RuntimeException with a {@code RequestRefused} among its causes, if the start is refused
     */
    public String planOnly(String runbook, Map<String, ?> variables, String person) {
        Map<String, Object> all = new HashMap<>(variables);
        all.put(PLAN_ONLY, true);
        return start(runbook, all, person);
    }

    /** Like {@link #planOnly}, for an editor. The run's first step checks that its cluster allows that. */
    public String planOnlyForEditor(String runbook, Map<String, Object> variables, String editor) {
        Map<String, Object> all = new HashMap<>(variables);
        all.put(PLAN_ONLY, true);
        return new Respondent(editor, List.of("operator", Starter.EDITOR_PLAN))
                .impersonate(engine.identity(), () -> versions.start(runbook, all));
    }

    /** Like {@link #planOnly}, for a status runbook. */
    public String status(String runbook, String cluster, String reason, String person) {
        return start(runbook, Map.of("cluster", cluster, "reason", reason), person);
    }

    /** Returns the fields that an editor has added to the start form of the version that would start here. */
    public List<String> furtherFields(String runbook, String cluster) {
        return further.findNames(runbook, versions.releasedFor(cluster, runbook));
    }

    public boolean isDeployed(String runbook) {
        return engine.repository()
                        .createProcessDefinitionQuery()
                        .processDefinitionKey(runbook)
                        .withoutTenantId()
                        .count()
                > 0;
    }

    /** Starts any run. The engine records the person as its starter, and checks the rights of an operator. */
    public String start(String runbook, Map<String, Object> variables, String person) {
        return new Respondent(person, OPERATOR)
                .impersonate(engine.identity(), () -> versions.start(runbook, variables));
    }
}
