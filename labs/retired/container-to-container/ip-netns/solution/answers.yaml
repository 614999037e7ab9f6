hidden: "4001"
