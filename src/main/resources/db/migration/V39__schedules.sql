-- When each entry of the inventory's schedules was last due. The node is empty for the whole cluster.
create table schedule (
    cluster varchar(64) not null,
    runbook varchar(255) not null,
    node    varchar(64) not null,
    last_at timestamp(3) with time zone not null,
    primary key (cluster, runbook, node)
);

-- The last answer of each scheduled plan-only run. A run id is empty if the start was refused.
create table readiness (
    cluster       varchar(64) not null,
    runbook       varchar(255) not null,
    node          varchar(64) not null,
    by_timer      boolean not null,
    answer        varchar(16) not null,
    reason        varchar(4000) not null,
    run_id        varchar(64) not null,
    changed_by    varchar(64) not null,
    checked_at    timestamp(3) with time zone not null,
    last_ready_at timestamp(3) with time zone,
    primary key (cluster, runbook, node)
);
