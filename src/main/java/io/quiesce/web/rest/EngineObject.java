package io.quiesce.web.rest;

import io.quiesce.core.refusal.RequestRefused;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.query.Query;

/** Something that a path of the engine's REST API names by its id, as in {@code task/ID/claim}. */
record EngineObject(Kind kind, String id) {

    /** @param label what a refusal calls it */
    record Kind(String label, BiFunction<ProcessEngine, String, Query<?, ?>> query) {}

    private static final Kind USER = new Kind(
            "user",
            (engine, id) -> engine.getIdentityService().createUserQuery().userId(id));
    private static final Kind GROUP = new Kind(
            "group",
            (engine, id) -> engine.getIdentityService().createGroupQuery().groupId(id));

    /** By the segment of the path that precedes the id. */
    private static final Map<String, Kind> KINDS = Map.ofEntries(
            Map.entry("user", USER),
            Map.entry("members", USER),
            Map.entry("user-members", USER),
            Map.entry("group", GROUP),
            Map.entry("group-members", GROUP),
            Map.entry(
                    "tenant",
                    new Kind(
                            "tenant",
                            (engine, id) -> engine.getIdentityService()
                                    .createTenantQuery()
                                    .tenantId(id))),
            Map.entry(
                    "task",
                    new Kind(
                            "open task",
                            (engine, id) ->
                                    engine.getTaskService().createTaskQuery().taskId(id))),
            Map.entry(
                    "execution",
                    new Kind(
                            "execution",
                            (engine, id) -> engine.getRuntimeService()
                                    .createExecutionQuery()
                                    .executionId(id))),
            Map.entry(
                    "process-instance",
                    new Kind(
                            "active process instance",
                            (engine, id) -> engine.getRuntimeService()
                                    .createProcessInstanceQuery()
                                    .processInstanceId(id))),
            Map.entry(
                    "process-definition",
                    new Kind(
                            "process definition",
                            (engine, id) -> engine.getRepositoryService()
                                    .createProcessDefinitionQuery()
                                    .processDefinitionId(id))),
            Map.entry(
                    "deployment",
                    new Kind(
                            "deployment",
                            (engine, id) -> engine.getRepositoryService()
                                    .createDeploymentQuery()
                                    .deploymentId(id))),
            Map.entry(
                    "job",
                    new Kind(
                            "job",
                            (engine, id) -> engine.getManagementService()
                                    .createJobQuery()
                                    .jobId(id))));

    /** @param variables the values of the route's variables. Its other segments, such as {@code create}, are no ids */
    static List<EngineObject> namedIn(List<String> segments, Set<String> variables) {
        List<EngineObject> named = new ArrayList<>();
        for (int i = 0; i + 1 < segments.size() && KINDS.containsKey(segments.get(i)); i += 2) {
            if (variables.contains(segments.get(i + 1))) {
                named.add(new EngineObject(Objects.requireNonNull(KINDS.get(segments.get(i))), segments.get(i + 1)));
            }
        }
        return named;
    }

    /** Asks with the caller's rights, so that the answer reveals nothing. */
    boolean existsIn(ProcessEngine engine) {
        return kind.query().apply(engine, id).count() > 0;
    }

    @Override
    public String toString() {
        return "%s '%s'".formatted(kind.label(), RequestRefused.quoted(id));
    }
}
