api: {name: api, port: 8080}
batch: {name: batch}
