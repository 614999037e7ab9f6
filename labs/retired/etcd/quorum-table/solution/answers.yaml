table:
  "1": { quorum: "1", tolerates: "0" }
  "2": { quorum: "2", tolerates: "0" }
  "3": { quorum: "2", tolerates: "1" }
  "4": { quorum: "3", tolerates: "1" }
  "5": { quorum: "3", tolerates: "2" }
  "6": { quorum: "4", tolerates: "2" }
  "7": { quorum: "4", tolerates: "3" }
  "8": { quorum: "5", tolerates: "3" }
  "9": { quorum: "5", tolerates: "4" }
size: "5"
fourth: only-the-quorum
