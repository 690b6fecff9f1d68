-- What a decision was about. All columns are null in the rows of earlier releases.
alter table decision add column question varchar(32);
alter table decision add column instance_id varchar(64);
-- The bean of the step that failed, or that listed the objects.
alter table decision add column step varchar(255);
-- JSON arrays of names.
alter table decision add column objects text;
alter table decision add column unclear text;
-- Only for a forceful choice: what the second person reads, the task at which they answer, and who confirmed.
alter table decision add column force_request text;
alter table decision add column confirm_task_id varchar(64);
alter table decision add column confirmed_by varchar(255);

-- Everything that a step listed last, uncut: what a request for force can cover.
create table object_list (
    root_id      varchar(64)  not null,
    instance_id  varchar(64)  not null,
    name         varchar(255) not null,
    step         varchar(255) not null,
    objects      text         not null,
    changed_at   timestamp(3) with time zone not null
);
create index object_list_by_root on object_list (root_id, name);
