- {name: NO, port: 0x1F, tls: true}
- name: 1.10
  port: 1_000
  tls: false
