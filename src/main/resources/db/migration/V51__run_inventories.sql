-- The text of the inventory under which a run took its lock. Every engine takes the run's clusters from it.
create table run_inventory (
    root_id varchar(64) not null primary key references lease (root_id) on delete cascade,
    version varchar(64) not null,
    content text        not null,
    logins  text        not null
);
