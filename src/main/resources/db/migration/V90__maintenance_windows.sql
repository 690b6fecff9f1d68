-- How far each recurring window of the inventory has been handled. An entry is known by the digest of its values.
create table maintenance_window (
    entry varchar(64) primary key,
    closes_at timestamp(3) with time zone not null,
    run_id varchar(64) not null
);
