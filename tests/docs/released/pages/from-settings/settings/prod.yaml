services:
  web:
    replicas: 3
    alarm: {}
