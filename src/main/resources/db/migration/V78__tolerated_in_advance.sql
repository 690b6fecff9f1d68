-- the warnings that the inventory added to a cluster's tolerated ones when an approval in advance was given
create table tolerated_in_advance (
    approval bigint not null references approval_in_advance (no) on delete cascade,
    cluster varchar(255) not null,
    name varchar(255) not null,
    primary key (approval, cluster, name)
);
