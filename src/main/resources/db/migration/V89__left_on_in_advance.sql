-- What had no shutdown when an approval in advance was requested. It matches a cluster by its name or by its stack.
create table left_on_in_advance (
    approval bigint not null references approval_in_advance (no) on delete cascade,
    cluster varchar(255) not null,
    stack varchar(255) not null,
    primary key (approval, cluster)
);

insert into left_on_in_advance select no, '', 'vxvm' from approval_in_advance;
