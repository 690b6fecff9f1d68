-- The login that sent the last report, or that reported the power back.
alter table power_failure add column reported_by varchar(255) default '' not null;
-- Whether the power may be back although nobody has reported that. A new report ends the doubt.
alter table power_failure add column in_doubt boolean default false not null;
-- Whether nothing is left to do until the next report.
alter table power_failure add column settled boolean default true not null;
-- Grows with each report and each move, so that only one of several engines makes a move.
alter table power_failure add column version bigint default 0 not null;

-- Before V32, a failure was stored only with its run.
insert into power_failure (cluster, failed_at, reported_at, back_at)
select cluster, min(failed_at), max(reported_at), max(back_at) from power_failure_run
where root_id in (select root_id from lease) and cluster not in (select cluster from power_failure)
group by cluster;

-- Only the failures whose shutdown is under way, or waits for another run to end, are carried on.
update power_failure f set reported_by = coalesce(
    (select max(y.reported_by) from yielding_run y where y.reported = f.cluster),
    (select max(r.reported_by) from power_failure_run r join lease l on l.root_id = r.root_id where r.cluster = f.cluster),
    '');
update power_failure set settled = false where reported_by <> '';

-- The hosts that Quiesce has left out of the latest shutdown of their cluster on battery.
create table left_out_host (
    cluster       varchar(255)  not null,
    node          varchar(255)  not null,
    root_id       varchar(64)   not null,
    left_out_at   timestamp(3) with time zone not null,
    primary key (cluster, node)
);
