-- Runs that hold no cluster lock: plan-only runs and status runs. The first columns are those of a lease.
create table read_only_run (
    root_id  varchar(64) primary key,
    cluster  varchar(64) not null,
    runbook  varchar(255) not null,
    person   varchar(255) not null,
    reason   varchar(2000) not null,
    settings varchar(4000) not null,
    taken_at timestamp(3) with time zone not null,
    kind     varchar(16) not null,
    routine  boolean not null,
    answer   varchar(16),
    why      varchar(4000) not null,
    ended_at timestamp(3) with time zone
);
