-- What a run compares a node with after its patch and after its boot, one entry per line. Null if it was not read.
alter table node_reboot add column failed_units text;
alter table node_reboot add column stack_packages text;
