-- the step of this run that has asked a person whether a stopped application has moved; empty if none has
alter table open_change add column asked_step varchar(255) default '' not null;

-- earlier releases wrote "asked at STEP of RUN" into the detail
update open_change
set asked_step = substring(detail from 10 for char_length(detail) - 13 - char_length(root_id))
where kind = 'application' and detail like 'asked at % of ' || root_id;

update open_change set detail = 'in doubt' where kind = 'application' and detail like 'asked at % of %';
