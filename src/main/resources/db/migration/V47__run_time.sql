-- How long the last run that ended well took, from its approval on. The row outlives the run's history.
create table run_time (
    cluster varchar(64)  not null,
    runbook varchar(255) not null,
    seconds bigint       not null,
    primary key (cluster, runbook)
);
