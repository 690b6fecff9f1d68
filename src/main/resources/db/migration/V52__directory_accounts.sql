-- Ties a user of the engine to an entry of a directory. A user with a row here is a directory account.
create table directory_subject (
    -- 'ldap', or the issuer of OpenID Connect
    source       varchar(1000) not null,
    -- the id that the entry keeps when it is renamed
    subject      varchar(255)  not null,
    user_id      varchar(64)   not null,
    -- the entry's current name, in lower case
    login_name   varchar(255)  not null,
    mail         varchar(255)  not null,
    -- our groups that the source grants, separated by spaces; empty if the person is gone
    group_ids    varchar(4000) not null,
    -- null if the source has stopped confirming the person
    confirmed_at timestamp with time zone,
    primary key (source, subject),
    unique (user_id, source)
);
