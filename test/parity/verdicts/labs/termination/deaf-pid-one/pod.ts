import { objectAt, type World } from "@workbook/engine";

/** The parts of the Pod that the lab looks at. */
export interface AppPod {
  readonly spec?: {
    readonly terminationGracePeriodSeconds?: number;
    readonly containers?: readonly {
      readonly image?: string;
      readonly env?: readonly { readonly name: string; readonly value?: string }[];
    }[];
  };
  readonly status?: { readonly containerStatuses?: readonly { readonly ready?: boolean }[] };
}

export function podIn(world: World): AppPod | undefined {
  return objectAt(world, { plural: "pods", namespace: "default", name: "app" }) as AppPod | undefined;
}
