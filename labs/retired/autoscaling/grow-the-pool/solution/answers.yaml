waiting: 2
