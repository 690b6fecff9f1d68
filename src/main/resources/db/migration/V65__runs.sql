-- One row for each run. V66 fills it from the engine's history.
create table run (
    id            varchar(64)    primary key,
    -- the series or site run that started it
    parent_id     varchar(64),
    -- true for a child of a series. A child of a site is a run in the history of its own cluster
    is_turn       boolean        not null,
    definition_id varchar(64)    not null,
    runbook       varchar(255)   not null,
    -- the business key: the cluster, or cluster/node
    place         varchar(255),
    cluster       varchar(4000)  not null,
    node          varchar(4000)  not null,
    -- MAINTENANCE, PLAN_ONLY or STATUS
    kind          varchar(16)    not null,
    routine       boolean        not null,
    person        varchar(255),
    reason        varchar(4000)  not null,
    -- running, ended, deleted or planned
    state         varchar(16)    not null,
    outcome       varchar(255),
    ending        varchar(10000),
    started_at    timestamp(3) with time zone not null,
    ended_at      timestamp(3) with time zone,
    took_millis   bigint,
    -- whether it is one of the few ended runs that can determine the state of its cluster
    may_decide    boolean        default false not null
);

create index run_by_start on run (started_at desc, id);
create index run_by_end on run (ended_at desc, id);
create index run_by_state on run (state);
create index run_by_parent on run (parent_id);
create index run_that_may_decide on run (may_decide);
