-- The volumes that were in the backend when a run powered their node off.
create table flushed_volume (
    cluster      varchar(64)  not null,
    volume       varchar(512) not null,
    node         varchar(255) not null,
    primary key (cluster, volume)
);
