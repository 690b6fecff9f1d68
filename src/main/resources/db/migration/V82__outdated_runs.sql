-- The server ends an active run with this mark when it starts.
alter table run add column is_outdated boolean default false not null;

-- A run goes on if 1.4.0 began it. The audit log says when that release first started. The time at which V80 was
-- applied would not do: it has no zone, and a copy to PostgreSQL renews it.
update run set is_outdated = true
where ended_at is null and not exists (
    select 1 from audit_event e
    where e.kind = 'server-started' and e.details like '%"1.4.0"%' and e.happened_at <= run.started_at);

drop table force_to_confirm;
alter table power_failure drop column refused_at;

-- Before V73, only the label at the end of a command's id tells whether a user wrote it. In doubt, a user did.
update command set by_user = (
    command_id not like '%.' || node || '.%'
    or command_id like '%.' || node || '.patch%'
    or command_id like '%.' || node || '.run-command%'
    or command_id like '%.' || node || '.check%'
    or command_id like '%.' || node || '.may-stop%'
    or command_id like '%.' || node || '.wait-until%'
    or command_id like '%.' || node || '.application-%'
    or command_id like '%.' || node || '.reboot-needed%'
    or command_id like '%.' || node || '.needed-programs%')
where by_user is null;
