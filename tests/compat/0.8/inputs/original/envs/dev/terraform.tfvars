env    = "dev"
region = "north"
