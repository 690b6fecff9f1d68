-- The acts that a stop covered: the id of one act, or the prefix of all ids of a run. Null for other commands.
alter table command add column stop_prefix text;

-- Earlier releases said it only in the line.
update command
set stop_prefix = substring(line from char_length('end all processes of ') + 1)
where kind = 'stop' and line like 'end all processes of %';
