domain: example.com
services:
  web:
    image: shop/web:2.1
    port: 443
    public: true
    needs: [api]
  api:
    image: shop/api:1.7
    port: 8080
    alarm: {error-threshold: 10}
  batch:
    image: shop/batch:1.0
    port: 9000
