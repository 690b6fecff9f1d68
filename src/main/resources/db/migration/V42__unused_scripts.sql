-- A text is stored before its command, so one that no command refers to is removed only if it was not used lately.
alter table script_text add column used_at timestamp(3) with time zone default current_timestamp not null;
create index command_by_script on command (script_sha256);
