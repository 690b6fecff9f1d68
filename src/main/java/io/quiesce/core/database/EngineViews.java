package io.quiesce.core.database;

/**
 * Subqueries over the engine's tables, for joins with our own. Other classes use these and name no such table, so a
 * change of Camunda's schema affects only this class. The engine's query API cannot join, and hides what the caller may
 * not see. It also builds its SQL anew for each call, which costs more than the lookup of one id.
 */
public final class EngineViews {

    /** The runs that the engine still has. */
    public static final String ACTIVE_RUNS = "(select ID_ as run from ACT_RU_EXECUTION where ID_ = ROOT_PROC_INST_ID_)";

    /** The active process instances: runs, and their phases. */
    public static final String INSTANCES = """
            (select E.ID_ as id, E.ROOT_PROC_INST_ID_ as run, E.PROC_DEF_ID_ as definition_id
            from ACT_RU_EXECUTION E where E.ID_ = E.PROC_INST_ID_)""";

    /** The active phases, each with the process instance that has called it. */
    public static final String CALLS = """
            (select C.PROC_INST_ID_ as caller, P.ID_ as phase
            from ACT_RU_EXECUTION C join ACT_RU_EXECUTION P on P.SUPER_EXEC_ = C.ID_)""";

    /** The calls and user tasks that runs have reached. Each has either the instance that it called, or its task. */
    public static final String PAST_CALLS_AND_TASKS = """
            (select ROOT_PROC_INST_ID_ as run, PROC_INST_ID_ as instance_id, ACT_ID_ as element,
                    coalesce(CALL_PROC_INST_ID_, TASK_ID_) as id
             from ACT_HI_ACTINST where CALL_PROC_INST_ID_ is not null or TASK_ID_ is not null)""";

    /** The versions of all processes. The engine's own query parses the diagram of each result. */
    public static final String DEFINITIONS = """
            (select P.ID_ as id, P.KEY_ as process, P.NAME_ as name, P.VERSION_ as version, P.DEPLOYMENT_ID_ as deployment,
                P.STARTABLE_ as is_startable, P.SUSPENSION_STATE_ = 1 as is_active, P.TENANT_ID_ as tenant
            from ACT_RE_PROCDEF P)""";

    /** The deployments. The person is null if Quiesce has deployed from a folder. */
    public static final String DEPLOYMENTS = """
            (select D.ID_ as id, D.SOURCE_ as source, D.DEPLOY_TIME_ as deployed_at,
                    (select min(L.USER_ID_) from ACT_HI_OP_LOG L where L.DEPLOYMENT_ID_ = D.ID_
                     and L.ENTITY_TYPE_ = 'Deployment' and L.OPERATION_TYPE_ = 'Create') as person
             from ACT_RE_DEPLOYMENT D)""";

    /** The files of deployments. Select them by their deployment: the table also holds the values of variables. */
    public static final String RESOURCES =
            "(select DEPLOYMENT_ID_ as deployment, NAME_ as name, BYTES_ as content from ACT_GE_BYTEARRAY)";

    /** The open user tasks of runs. */
    public static final String TASKS = """
            (select T.ID_ as id, E.ROOT_PROC_INST_ID_ as run, T.TASK_DEF_KEY_ as element, T.ASSIGNEE_ as assignee,
                coalesce(T.NAME_, T.TASK_DEF_KEY_, '') as name, T.CREATE_TIME_ as since
            from ACT_RU_TASK T join ACT_RU_EXECUTION E on E.ID_ = T.PROC_INST_ID_)""";

    /** Who may answer a task. Each row has either a group or a user. */
    public static final String CANDIDATES = """
            (select TASK_ID_ as task, GROUP_ID_ as group_id, USER_ID_ as user_id
            from ACT_RU_IDENTITYLINK where TYPE_ = 'candidate')""";

    /** The open incidents, without the copies that the engine makes for each calling process. */
    public static final String INCIDENTS = """
            (select I.ID_ as id, E.ROOT_PROC_INST_ID_ as run, I.PROC_DEF_ID_ as definition_id, I.INCIDENT_TYPE_ as kind,
                coalesce(I.FAILED_ACTIVITY_ID_, I.ACTIVITY_ID_, '') as element, coalesce(I.INCIDENT_MSG_, '') as message,
                I.INCIDENT_TIMESTAMP_ as since
            from ACT_RU_INCIDENT I left join ACT_RU_EXECUTION E on E.ID_ = I.PROC_INST_ID_
            where I.CAUSE_INCIDENT_ID_ is null or I.CAUSE_INCIDENT_ID_ = I.ID_)""";

    /** Timers and continuations. The owner is the engine that has locked the job. */
    public static final String JOBS = """
            (select LOCK_OWNER_ as owner, DUEDATE_ as due_at, RETRIES_ > 0 and SUSPENSION_STATE_ = 1 as is_runnable
            from ACT_RU_JOB)""";

    /** The engine has no index for the lookup of a runbook by its id. */
    public static final String INDEX_OF_DEFINITIONS =
            "create index if not exists definition_by_process on ACT_RE_PROCDEF (KEY_, VERSION_)";

    private EngineViews() {}
}
