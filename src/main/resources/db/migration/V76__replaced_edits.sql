-- A version of a runbook that was deployed over a released edit, where a second person is required.
create table runbook_replacement (
    definition_id varchar(64) primary key,
    replaced_id   varchar(64) not null,
    -- what runbook_release must have for this version, whatever its content is
    digest        varchar(64) not null
);
