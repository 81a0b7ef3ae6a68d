teams = ["red"]
