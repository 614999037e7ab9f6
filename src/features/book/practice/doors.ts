/** The doors of the practice page. `picture` names a stored preview, and each of the `others` is named after its route. */
export const DOORS = [
  { id: "play", path: "/progress/", picture: "series-termination", others: ["labs", "project"] },
  { id: "test", path: "/incidents/", picture: "where-is-the-evidence", others: ["review", "questions", "exam"] },
  { id: "experiment", path: "/playground/", picture: "drain-a-node", others: ["explore", "drill"] },
] as const;
