-- What a run has learnt, as JSON. V86 moves the contents of drawn_record here.
create table memo (
    root_id      varchar(64)  not null,
    name         varchar(64)  not null,
    cluster      varchar(64)  not null,
    made_at      timestamp(3) with time zone not null,
    body         text         not null,
    primary key (root_id, name)
);

insert into memo select root_id, 'shutdown', cluster, made_at, body from shutdown_record;
insert into memo select root_id, 'health', cluster, made_at, body from health_record;
insert into memo select root_id, 'rabbit', cluster, made_at, body from rabbit_record;
insert into memo select root_id, 'leave', cluster, made_at, body from leave_record;
insert into memo select root_id, 'checks', cluster, made_at, body from check_record;
insert into memo select root_id, 'final check', cluster, made_at, body from final_check_record;

create index memo_by_cluster on memo (name, cluster, made_at);
