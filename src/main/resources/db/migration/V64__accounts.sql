-- whether the source vouches for the address; LDAP always does
alter table directory_subject add column mail_verified boolean default false not null;
-- true while it is not established that both subjects of an account are one person
alter table directory_subject add column in_doubt boolean default false not null;
-- null until the source has been asked; the epoch if it does not tell
alter table directory_subject add column password_changed_at timestamp with time zone;
-- digests of the directory's groups that grant group_ids, separated by spaces; null until the source has been asked
alter table directory_subject add column granted_by varchar(65535);

update directory_subject set mail_verified = true where source = 'ldap';
-- earlier releases joined by name alone, and did not store whether an address was verified
update directory_subject set in_doubt = true
where user_id in (select user_id from directory_subject group by user_id having count(*) > 1);

-- A person who could not log in, because another source has an account of that name.
create table join_request (
    source     varchar(1000) not null,
    subject    varchar(255)  not null,
    user_id    varchar(64)   not null,
    login_name varchar(255)  not null,
    mail       varchar(255)  not null,
    primary key (source, subject)
);
