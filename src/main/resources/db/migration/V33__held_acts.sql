-- A change that a later try of its step must find again. job is a digest of what the change is for.
-- While held is true, its end is unknown and its node keeps its job directory.
alter table command add column job varchar(64);
alter table command add column held boolean default false not null;
