insert into desk.fines select id, fee from desk.overdue;
