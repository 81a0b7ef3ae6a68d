domain: example.com
teams:
  shop:
    owner: Zoë
    services:
      - {name: web, tier: frontend, port: 443, tls: true, replicas: 2}
      - name: api
        tier: backend
        port: 8080
        command: serve --data ${HOME}/data
  billing:
    owner: Sam
    services:
      - {name: invoices, tier: backend}
