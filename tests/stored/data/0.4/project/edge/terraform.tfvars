sites = { north = 1, south = 2 }
token = "example"
