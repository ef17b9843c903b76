print(DB.run("select fee from desk.fines"))
