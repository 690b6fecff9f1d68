-- The latest power failure of each cluster. It tells a repeated report from the report of a new failure.
create table power_failure (
    cluster       varchar(255)  not null primary key,
    failed_at     timestamp(3) with time zone not null,
    reported_at   timestamp(3) with time zone not null,
    -- when the last report was answered with 409, which makes the reporting script repeat it
    refused_at    timestamp(3) with time zone,
    -- when the power came back
    back_at       timestamp(3) with time zone
);

-- How many runs this one has replaced in order to get a new plan.
alter table power_failure_run add column replaced_runs integer default 0 not null;

-- The messages of one alarm share a topic, and are resolved together.
alter table matter add column topic varchar(255);
create index matter_by_topic on matter (topic);

-- The addresses that a mail has yet to reach, one per line; null until the server has accepted it for some of them.
alter table notice add column deferred_to text;
