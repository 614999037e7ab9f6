hang: 31
unready: 15
delay: 17
slow-start: 50
delayed-ready: 20
budget: 30
