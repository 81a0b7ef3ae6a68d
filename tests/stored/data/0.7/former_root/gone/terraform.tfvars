teams = ["blue"]
