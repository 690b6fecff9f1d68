-- What runs have changed on a cluster, and when a probe saw it undone. An empty node stands for the whole cluster.
create table open_change (
    root_id     varchar(64)  not null,
    cluster     varchar(64)  not null,
    node        varchar(64)  not null,
    kind        varchar(32)  not null,
    name        varchar(255) not null,
    phrase      text         not null,
    detail      text         not null,
    remedy      varchar(255) not null,
    remedy_node varchar(64)  not null,
    opened_at   timestamp(3) with time zone not null,
    closed_at   timestamp(3) with time zone,
    primary key (root_id, node, kind, name)
);
create index open_change_by_cluster on open_change (cluster, closed_at);
create index open_change_by_name on open_change (name);
