-- What an approval in advance says about a plan that is not clean: 'ask' or 'go-on'.
alter table approval_in_advance add column if_not_ready varchar(16) default 'ask' not null;

-- The runs that a power failure is ending, so that its shutdown can begin.
create table yielding_run (
    root_id       varchar(64)   not null primary key,
    -- the cluster or site that was reported
    reported      varchar(255)  not null,
    reported_by   varchar(255)  not null,
    since         timestamp(3) with time zone not null
);

-- What a power failure would do now to each cluster or site that is approved in advance.
create table power_outlook (
    name          varchar(255)  not null primary key,
    -- the approval that it was asked for, and the latest plan-only run
    approval      bigint        not null,
    run_id        varchar(64)   not null,
    started_at    timestamp(3) with time zone not null,
    -- JSON; null until the first run has ended
    body          text
);
