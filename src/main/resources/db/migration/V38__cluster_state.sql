-- The results of status runs. The newest row of a cluster is its state.
create table cluster_state (
    status_run varchar(64) primary key,
    cluster    varchar(64) not null,
    checked_at timestamp(3) with time zone not null,
    body       text        not null
);

-- The clusters whose state somebody has asked for. Further requests join the one that waits.
create table status_request (
    cluster varchar(64)  primary key,
    person  varchar(255) not null
);

-- The state after each run that held the cluster lock. The row is written with the lock, so no crash can lose it.
create table state_after (
    root_id    varchar(64) primary key,
    cluster    varchar(64) not null,
    -- null until a status run has been started for it
    status_run varchar(64),
    -- null until that run has ended
    body       text
);
create index state_after_by_status_run on state_after (status_run);
insert into state_after (root_id, cluster) select root_id, cluster from lease;

-- What a person must know after a run, before the next step.
create table caution (
    root_id    varchar(64) not null,
    cluster    varchar(64) not null,
    node       varchar(64) not null,
    topic      varchar(64) not null,
    kind       varchar(16) not null,
    sentences  text        not null,
    made_at    timestamp(3) with time zone not null,
    cleared_at timestamp(3) with time zone,
    primary key (root_id, node, topic)
);

-- Whether a run has shut the node down, and the node has not been seen up since.
alter table seen_node add column shut_down boolean default false not null;
update seen_node set shut_down = true where presence = 'DOWN';
