prefix: 19
