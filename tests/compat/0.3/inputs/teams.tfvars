teams = [{ name = "web", port = 8080 }]
owner = "platform"
