sites = { east = 3, west = 4 }
