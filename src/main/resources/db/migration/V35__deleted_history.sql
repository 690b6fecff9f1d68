-- Process instances whose history was deleted together with their deployment or definition.
create table deleted_history (
    instance_id   varchar(64)   primary key,
    root_id       varchar(64)   not null,
    process_key   varchar(255)  not null,
    business_key  varchar(255)  not null,
    started_by    varchar(255)  not null,
    deleted_by    varchar(255)  not null,
    deleted_at    timestamp(3) with time zone not null
);

create index deleted_history_root on deleted_history (root_id);
