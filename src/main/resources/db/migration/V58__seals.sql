-- The hash chain. Only body and signature prove anything; the other columns spare reading them.
create table seal (
    no           bigint        primary key,
    made_at      timestamp(3) with time zone not null,
    body         text          not null,
    signature    varchar(1000) not null,
    -- of this seal and all before it: how many events they cover, and the highest number among these
    total_events bigint        not null,
    last_event   bigint        not null,
    -- no event up to this number can still commit
    settled      bigint        not null
);
create index seal_by_time on seal (made_at);

create table sealed_event (
    event_no     bigint        primary key,
    seal_no      bigint        not null
);
create index sealed_event_by_seal on sealed_event (seal_no, event_no);

-- The runs that a seal names. A removed run keeps its row, so that it is not sealed again.
create table sealed_run (
    run_id       varchar(64)   primary key,
    removed      boolean       not null
);

-- The record of an ended run as JSON, compressed with gzip and cut into parts.
create table sealed_record (
    run_id       varchar(64)   not null,
    part         integer       not null,
    bytes        bytea         not null,
    primary key (run_id, part)
);
