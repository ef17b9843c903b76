remind(DB.run("select fee from desk.fines"))
