-- A run that was started with notBefore, until it has passed the checks at its time.
create table waiting_run (
    root_id    varchar(64)   primary key,
    cluster    varchar(64)   not null,
    runbook    varchar(255)  not null,
    person     varchar(255)  not null,
    reason     varchar(4000) not null,
    settings   text          not null,
    -- when it was started
    taken_at   timestamp(3) with time zone not null,
    not_before timestamp(3) with time zone not null,
    missed_at  timestamp(3) with time zone not null,
    has_lock   boolean       default false not null,
    -- why it could not take the lock at its last try
    obstacle   varchar(4000) default '' not null
);

-- The silence of a node in Alertmanager.
create table silence (
    cluster    varchar(64)  not null,
    node       varchar(64)  not null,
    root_id    varchar(64)  not null,
    -- empty until Alertmanager has accepted it
    silence_id varchar(255) default '' not null,
    ends_at    timestamp(3) with time zone not null,
    -- whether it lasts until the restart
    is_long    boolean      default false not null,
    -- whether the run has a note that Alertmanager failed
    is_noted   boolean      default false not null,
    -- an engine raises it before it calls Alertmanager, so that no other does the same
    revision   integer      default 0 not null,
    primary key (cluster, node)
);
