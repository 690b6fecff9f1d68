-- A run keeps one record for each node that it takes out.
update memo set body = '[' || body || ']' where name = 'leave';
