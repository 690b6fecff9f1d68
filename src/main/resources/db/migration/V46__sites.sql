-- In the lock of a site's cluster: the site's run. The row's own root_id then names no run.
alter table lease add column site_run varchar(64);
alter table lease add foreign key (site_run) references lease (root_id) on delete cascade;

-- The findings of the child's approved plan that the approver saw as mere notes, as JSON.
alter table child_run add column only_noted text default '[]' not null;
