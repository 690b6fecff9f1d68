-- One index for each filter of /audit. The category comes second, so that a tab is counted from the index alone.
-- They are descending like the page, which lets H2 stop after the first rows.
-- The columns after the number answer further filters without reading the rows.
create index audit_event_by_time on audit_event (happened_at desc);
create index audit_event_by_category on audit_event (category, happened_at desc, no desc);
create index audit_event_by_forced on audit_event
    (forced, category, happened_at desc, no desc, cluster, node, person, second_person);
create index audit_event_by_cluster on audit_event (cluster, category, happened_at desc, no desc);
create index audit_event_by_node on audit_event
    (node, category, happened_at desc, no desc, cluster, person, second_person);
create index audit_event_by_person on audit_event (person, category, happened_at desc, no desc);
create index audit_event_by_second_person on audit_event (second_person, category, happened_at desc, no desc, cluster);
-- A person and a cluster can each have a large part of the log, and nothing in common.
create index audit_event_by_person_in_cluster on audit_event (person, cluster, category, happened_at desc, no desc);
