api: {port: 443}
