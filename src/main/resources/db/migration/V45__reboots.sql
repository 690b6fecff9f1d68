-- What a run found before and after it rebooted a node, and how far it got.
create table node_reboot (
    root_id        varchar(64)  not null,
    node           varchar(64)  not null,
    state          varchar(16)  not null,
    patched        boolean      not null,
    kernel_before  varchar(255) not null,
    boot_before    varchar(255) not null,
    awaits_init    boolean      not null,
    requested_at   timestamp with time zone,
    kernel_after   varchar(255) not null,
    boot_after     varchar(255) not null,
    closed_by      varchar(64)  not null,
    primary key (root_id, node)
);
