package io.quiesce.access;

import static org.camunda.bpm.engine.authorization.Authorization.ANY;
import static org.camunda.bpm.engine.authorization.Permissions.ACCESS;
import static org.camunda.bpm.engine.authorization.Permissions.ALL;
import static org.camunda.bpm.engine.authorization.Permissions.CREATE;
import static org.camunda.bpm.engine.authorization.Permissions.CREATE_INSTANCE;
import static org.camunda.bpm.engine.authorization.Permissions.READ;
import static org.camunda.bpm.engine.authorization.Permissions.READ_HISTORY;
import static org.camunda.bpm.engine.authorization.Permissions.READ_INSTANCE;
import static org.camunda.bpm.engine.authorization.Permissions.READ_TASK;
import static org.camunda.bpm.engine.authorization.ProcessDefinitionPermissions.READ_HISTORY_VARIABLE;
import static org.camunda.bpm.engine.authorization.ProcessDefinitionPermissions.READ_INSTANCE_VARIABLE;
import static org.camunda.bpm.engine.authorization.ProcessDefinitionPermissions.READ_TASK_VARIABLE;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.camunda.bpm.engine.authorization.Permission;
import org.camunda.bpm.engine.authorization.Resource;
import org.camunda.bpm.engine.authorization.Resources;
import org.camunda.bpm.engine.authorization.UserOperationLogCategoryPermissions;

/**
 * A group of people and everything that its members may do.
 *
 * <p>In addition, the engine lets a task's candidates and assignee read it and work on it. They may not reassign the
 * task or write its variables directly. Every user may change their own profile and password. The right to read the
 * history of all runbooks includes the engine's operation log, which also shows the actions of administrators.
 */
public enum WorkGroup {

    /** Starts runbooks, works on tasks, follows the runs. */
    OPERATOR(
            "Operators",
            "start runs, approve plans, answer questions, abort",
            new Grant(Resources.APPLICATION, "tasklist", ACCESS),
            new Grant(Resources.PROCESS_DEFINITION, ANY, READ, CREATE_INSTANCE, READ_INSTANCE, READ_HISTORY),
            new Grant(Resources.PROCESS_INSTANCE, ANY, CREATE)),

    /** Works on tasks, confirms what somebody else asked for; starts nothing. */
    APPROVER(
            "Approvers",
            "approve plans, answer questions, confirm force",
            new Grant(Resources.APPLICATION, "tasklist", ACCESS),
            new Grant(Resources.PROCESS_DEFINITION, ANY, READ, READ_INSTANCE, READ_HISTORY)),

    /** Reads everything, also who has which rights; changes nothing. */
    AUDITOR(
            "Auditors",
            "read all runs, change nothing",
            new Grant(Resources.APPLICATION, "cockpit", ACCESS),
            new Grant(
                    Resources.PROCESS_DEFINITION,
                    ANY,
                    READ,
                    READ_INSTANCE,
                    READ_HISTORY,
                    READ_TASK,
                    READ_INSTANCE_VARIABLE,
                    READ_HISTORY_VARIABLE,
                    READ_TASK_VARIABLE),
            new Grant(Resources.PROCESS_INSTANCE, ANY, READ),
            new Grant(Resources.TASK, ANY, READ),
            new Grant(Resources.DECISION_DEFINITION, ANY, READ, READ_HISTORY),
            new Grant(Resources.DECISION_REQUIREMENTS_DEFINITION, ANY, READ),
            new Grant(Resources.DEPLOYMENT, ANY, READ),
            new Grant(Resources.BATCH, ANY, READ, READ_HISTORY),
            new Grant(Resources.OPERATION_LOG_CATEGORY, ANY, UserOperationLogCategoryPermissions.READ),
            new Grant(Resources.USER, ANY, READ),
            new Grant(Resources.GROUP, ANY, READ),
            new Grant(Resources.AUTHORIZATION, ANY, READ)),

    /**
     * Changes and deploys diagrams and forms, and sees on the front page which files are not deployed. Has no right
     * on runs in the engine: plan-only runs go through our own routes. A deployed diagram can run any command on the hosts, unless a second person must
     * release it. An editor may not delete a deployment, which would delete runs and their history with it.
     */
    EDITOR(
            "Editors",
            "deploy runbooks, start plan-only runs",
            new Grant(Resources.APPLICATION, "cockpit", ACCESS),
            new Grant(Resources.DEPLOYMENT, ANY, READ, CREATE),
            new Grant(Resources.PROCESS_DEFINITION, ANY, READ),
            new Grant(Resources.DECISION_DEFINITION, ANY, READ),
            new Grant(Resources.DECISION_REQUIREMENTS_DEFINITION, ANY, READ)),

    /** The daemons that watch power supplies. They only report that the power fails, or that it is back. */
    POWERSUPPLY("Power supplies", "report a power failure"),

    /** May do everything. */
    ADMINISTRATOR(
            "Administrators",
            "do everything but confirm force",
            Stream.of(Resources.values())
                    .map(resource -> new Grant(resource, ANY, ALL))
                    .toArray(Grant[]::new));

    private final String title;
    private final String duties;
    private final List<Grant> grants;

    WorkGroup(String title, String duties, Grant... grants) {
        this.title = title;
        this.duties = duties;
        this.grants = List.of(grants);
    }

    /** The group's id in the engine, and the name by which diagrams call it. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    String title() {
        return title;
    }

    /** What its members may do, in a few words. */
    String duties() {
        return duties;
    }

    List<Grant> grants() {
        return grants;
    }

    /**
     * Permissions on one type of resource.
     *
     * @param id the resource's id, or {@code *} for all of its type
     */
    record Grant(Resource resource, String id, List<Permission> permissions) {

        Grant(Resource resource, String id, Permission... permissions) {
            this(resource, id, List.of(permissions));
        }
    }
}
