limits: { t3.small: { pods: 11 }, m5.large: { pods: 29 }, m5.xlarge: { pods: 58 } }
cards: { "1": { card: 2, addresses: 1 }, "9": { card: 2, addresses: 2 }, "10": { card: 3, addresses: 2 } }
range: none
