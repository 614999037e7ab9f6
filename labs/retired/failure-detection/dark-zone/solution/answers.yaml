losses: { one: { evicted: 1 }, three: { evicted: 0 }, zone: { evicted: 4 }, all: { evicted: 0 } }
pace: 10
