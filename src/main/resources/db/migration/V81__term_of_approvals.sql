-- When an engine last worked, by the database's clock. It has one row.
create table last_work (
    worked_at timestamp(3) with time zone not null
);

-- An engine that was stopped has removed its own row, so its last step and its last event count too.
insert into last_work (worked_at)
select coalesce(max(seen_at), current_timestamp) from (
    select max(heartbeat) as seen_at from engine
    union all select max(heartbeat) from work
    union all select happened_at from audit_event where no = (select max(no) from audit_event)) signs;

-- The seals whose loss has shown that the database was restored. Each loss is acted on once.
create table lost_seal (
    hash varchar(64) primary key
);

-- A run that was under way during a downtime or a restore, until a person answers one of its questions.
create table held_run (
    root_id    varchar(64) primary key,
    since      timestamp(3) with time zone not null,
    until      timestamp(3) with time zone not null,
    is_restore boolean     not null
);

-- The time after which a scheduled run makes no first change.
alter table lease add column latest_start timestamp(3) with time zone;
-- False if the plan is unapproved, or if an earlier approval has covered it.
alter table lease add column approved_by_person boolean default false not null;

-- The boot that the run's pre-flight checks saw last, and the one that they had seen at its approval.
alter table machine add column boot_id varchar(255);
alter table machine add column approved_boot varchar(255);

-- Whether the report of the power's return said that the UPS will not cut its load.
alter table power_failure add column keeps_load boolean default false not null;

-- The incarnation of the engine that has launched the change, or last attached to it again.
alter table followed_job add column followed_by varchar(64);
