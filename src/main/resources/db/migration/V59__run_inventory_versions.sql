-- Each step asks for the versions of all locks. Without this index, H2 reads every lock's copy of the inventory for that.
create index run_inventory_version on run_inventory (root_id, version);
