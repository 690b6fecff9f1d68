-- A cluster can have two rows: the lock itself, whose key is the cluster's name, and its loan to a child of the holder.
alter table lease rename column cluster to lock_key;
alter table lease alter column lock_key set data type varchar(80);
alter table lease add column cluster varchar(64);
update lease set cluster = lock_key;
alter table lease alter column cluster set not null;
-- In a loan: the run that has lent the lock. A loan outlives that run if its effect is unknown.
alter table lease add column lender varchar(64);
-- False once the holder cleans up, so that no child starts behind the clean-up.
alter table lease add column lends boolean default true not null;

-- The runs that a series has started. The primary key starts each of them exactly once.
create table child_run (
    parent_id     varchar(64)   not null,
    turn          varchar(255)  not null,
    -- null only inside the transaction that starts the child
    child_id      varchar(64)   unique,
    cluster       varchar(64),
    definition_id varchar(64),
    variables     varchar(20000) not null,
    -- the plan-only run whose plan was approved for this child; null for a plan-only child
    planned_id    varchar(64),
    planned_hash  varchar(64),
    started_at    timestamp(3) with time zone not null,
    ended_at      timestamp(3) with time zone,
    outcome       varchar(255),
    primary key (parent_id, turn)
);
