teams:
  - {name: api, port: 8443, tls: true}
  - name: batch
    tier: database
    tags:
      Home: ${HOME}
