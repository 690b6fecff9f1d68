-- A run whose children take turns.
create table series (
    root_id            varchar(64)  primary key,
    cluster            varchar(64)  not null,
    -- the runbook of the children
    runbook            varchar(255) not null,
    -- the piece of work that listed the turns
    planning           varchar(64)  not null,
    pace               varchar(1000) not null,
    findings           text         not null,
    begun_at           timestamp(3) with time zone,
    pause_requested_by varchar(255),
    paused_at          timestamp(3) with time zone,
    -- the piece of work that paused it
    paused_in          varchar(64),
    paused_after_first boolean default false not null
);

-- A turn that has begun stays RUNNING here. Its child run says how it has ended.
create table series_turn (
    root_id    varchar(64)  not null references series (root_id) on delete cascade,
    name       varchar(200) not null,
    place      integer      not null,
    body       text         not null,
    state      varchar(16)  not null,
    attempt    integer default 0 not null,
    refusal    varchar(4000) default '' not null,
    skipped_by varchar(255),
    skipped_at timestamp(3) with time zone,
    primary key (root_id, name)
);

-- Whether the child has reached an end with result=good.
alter table child_run add column good boolean default false not null;
