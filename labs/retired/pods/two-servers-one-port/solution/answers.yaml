fails: admin
shown: 1/2
