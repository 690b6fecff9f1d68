drop table shutdown_record;
drop table health_record;
drop table rabbit_record;
drop table leave_record;
drop table check_record;
drop table final_check_record;
drop table drawn_record;
