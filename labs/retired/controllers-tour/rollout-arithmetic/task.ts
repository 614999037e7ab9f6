/** How long a rollout may last. */
export const ROLLOUT_SECONDS_MAX = 45;

/** How many Pods fit on the node beyond the desired replicas. */
export const SURGE_MAX = 1;

/** The minimum of ready Pods, by desired replicas: 3 at night, 5 by day. */
export const READY_MIN: Readonly<Record<number, number>> = { 3: 3, 5: 4 };
