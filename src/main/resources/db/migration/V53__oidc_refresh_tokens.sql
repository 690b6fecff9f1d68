-- The refresh token of each person's latest login by OpenID Connect, with which their rights are confirmed.
create table oidc_refresh_token (
    issuer    varchar(255)   not null,
    subject   varchar(255)   not null,
    -- with a key derived from the client secret
    encrypted varchar(65535) not null,
    -- when an engine uses it next
    due_at    timestamp with time zone not null,
    primary key (issuer, subject)
);
