-- The holds in force. The audit log keeps those that were lifted.
create table cluster_hold (
    cluster   varchar(255)  not null primary key,
    last_day  date          not null,
    reason    varchar(4000) not null,
    person    varchar(255)  not null,
    placed_at timestamp with time zone not null
);
