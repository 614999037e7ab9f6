/** The doors of the practice page. Each has an emblem with its id, and each of the `others` is named after its route. */
export const DOORS = [
  { id: "play", path: "/progress/", others: ["labs", "project"] },
  { id: "test", path: "/incidents/", others: ["review", "questions", "exam"] },
  { id: "experiment", path: "/playground/", others: ["explore", "drill"] },
] as const;
