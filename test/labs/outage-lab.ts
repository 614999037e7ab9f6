import { type Lab, labOf } from "@workbook/labs";

const { level: _level, ...lab } = labOf("probes/database-down")!;

/** The outage in the drawing `probes`, whose option `dependency` no lab of the book uses. */
export const outageLab: Lab = {
  ...lab,
  picture: {
    view: "probes",
    app: "api",
    manifest: "api.yaml",
    probes: ["liveness", "readiness"],
    dependency: "database",
    within: { unready: 30, recovery: 10, kill: 60 },
  },
};
