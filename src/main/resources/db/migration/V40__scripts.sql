-- The text of each script that a command has run, with the files that it uses. All runs share a row.
create table script_text (
    sha256 varchar(64) not null primary key,
    bytes  bigint      not null,
    text   text        not null
);

alter table command add column script_sha256 varchar(64);
alter table command add column sentence varchar(400);
