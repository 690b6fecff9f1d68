-- While a series is planned, each round reads only the first turns that have no plan yet.
alter table series_turn add column is_planned boolean default false not null;

create index series_turn_to_plan on series_turn (root_id, is_planned, place);
