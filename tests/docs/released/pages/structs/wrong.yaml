teams:
  - name: api
    prot: 8443
  - name: batch
    tier: cache
