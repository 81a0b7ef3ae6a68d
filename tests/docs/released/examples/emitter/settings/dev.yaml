domain: dev.example.com
services:
  batch: null
