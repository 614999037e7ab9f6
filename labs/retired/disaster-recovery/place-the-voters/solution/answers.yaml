placement: { centre-1: { members: "2" }, centre-2: { members: "2" }, centre-3: { members: "1" } }
two-centres: none
city-a: waits
