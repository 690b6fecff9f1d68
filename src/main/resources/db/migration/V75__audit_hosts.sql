-- The index by which a filter by host finds decisions. It stands beside the events, because seals cover their rows.
-- Like the events, it outlives the runs.

-- The hosts that a run or its children have changed. A pair may occur twice, so that no insert waits for another.
create table audit_run_host (
    run_id varchar(64)  not null,
    node   varchar(255) not null
);
create index audit_run_host_by_node on audit_run_host (node, run_id);
create index audit_run_host_by_run on audit_run_host (run_id, node);

-- The hosts that a decision is about. The empty node stands for all hosts of its run.
create table audit_decision_host (
    node     varchar(255) not null,
    run_id   varchar(64)  not null,
    event_no bigint       not null,
    primary key (node, run_id, event_no)
);
