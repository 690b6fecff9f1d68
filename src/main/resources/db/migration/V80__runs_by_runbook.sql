-- the last result of each runbook, and how long the last comparable run took
create index run_by_runbook on run (runbook, started_at desc);
