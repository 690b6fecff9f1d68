-- The tokens of the API. A row stays after its token has ended, as a record of who issued and revoked it.
create table api_token (
    id          varchar(36)  not null primary key,
    -- SHA-256 of the secret, which has 256 random bits
    secret_hash varchar(64)  not null unique,
    name        varchar(255) not null,
    owner       varchar(255) not null,
    issued_by   varchar(255) not null,
    issued_at   timestamp with time zone not null,
    expires_at  timestamp with time zone not null,
    revoked_by  varchar(255),
    revoked_at  timestamp with time zone
);
