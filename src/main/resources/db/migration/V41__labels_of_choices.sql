-- The label of the button that a person chose; null for answers of earlier releases.
alter table decision add column choice_label varchar(4000);
