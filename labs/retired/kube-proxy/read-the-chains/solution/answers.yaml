chances: { first: { chance: 1/3 }, second: { chance: 1/2 }, third: { chance: "1" } }
way: [ prerouting, services, service, endpoint, rewritten ]
draws: { early: { pod: 10.244.1.11 }, late: { pod: 10.244.1.12 }, middle: { pod: 10.244.1.13 } }
last: "100"
