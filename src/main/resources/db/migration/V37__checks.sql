-- What the pre-flight checks and the status checks of a run found.
create table check_record (
    root_id      varchar(64)  primary key,
    cluster      varchar(64)  not null,
    made_at      timestamp(3) with time zone not null,
    body         text         not null
);

-- The first line of the check that a wait polls.
alter table sample add column sentence varchar(1000) default '' not null;
