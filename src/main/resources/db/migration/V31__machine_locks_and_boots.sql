-- The machines that a cluster lock covers. Clones share their id, so the host name is part of the key.
create table machine_lock (
    machine_id   varchar(255) not null,
    host_name    varchar(255) not null,
    root_id      varchar(64)  not null references lease (root_id) on delete cascade,
    primary key (machine_id, host_name)
);
create index machine_lock_by_root on machine_lock (root_id);

-- Runs in flight keep the machines that their pre-flight checks saw.
insert into machine_lock (machine_id, host_name, root_id)
select m.machine_id, m.own_name, min(m.root_id)
from machine m join lease l on l.root_id = m.root_id
where m.machine_id <> ''
group by m.machine_id, m.own_name;

-- The boot of each node that a run relies on, and whether the run has asked for another.
create table node_boot (
    root_id          varchar(64)  not null references lease (root_id) on delete cascade,
    node             varchar(64)  not null,
    boot_id          varchar(255) not null,
    reboot_requested boolean      not null,
    primary key (root_id, node)
);
