seconds: 30
code: "137"
first: shell
