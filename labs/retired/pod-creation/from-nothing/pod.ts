import { objectAt, type World } from "@workbook/engine";

/** The parts of the Pod that the lab looks at. */
export interface ApiPod {
  readonly metadata?: { readonly labels?: Readonly<Record<string, string>> };
  readonly spec?: {
    readonly containers?: readonly {
      readonly name?: string;
      readonly image?: string;
      readonly env?: readonly { readonly name?: string; readonly value?: string; readonly valueFrom?: unknown }[];
      readonly envFrom?: readonly unknown[];
      readonly ports?: readonly { readonly name?: string; readonly containerPort?: number }[];
      readonly resources?: {
        readonly requests?: Readonly<Record<string, string>>;
        readonly limits?: Readonly<Record<string, string>>;
      };
      readonly volumeMounts?: readonly { readonly name?: string; readonly mountPath?: string }[];
    }[];
    readonly volumes?: readonly { readonly name?: string; readonly emptyDir?: unknown }[];
  };
  readonly status?: {
    readonly phase?: string;
    readonly containerStatuses?: readonly { readonly ready?: boolean }[];
  };
}

export type ApiPodContainer = NonNullable<NonNullable<ApiPod["spec"]>["containers"]>[number];

const APP_IMAGE = "workbook.example/web-app";

/** Finds the application's container by its image, because the Pod may have other containers, in any order. */
export function appContainerOf(pod: ApiPod | undefined): ApiPodContainer | undefined {
  return pod?.spec?.containers?.find(({ image = "" }) => image === APP_IMAGE || image.startsWith(`${APP_IMAGE}:`));
}

export function apiPod(world: World): ApiPod | undefined {
  return objectAt(world, { plural: "pods", namespace: "shop", name: "api" }) as ApiPod | undefined;
}

/** Detects a manifest without a namespace. A learner who ran `kubectl apply -n shop` would not notice the omission. */
export function isInDefaultNamespace(world: World): boolean {
  return objectAt(world, { plural: "pods", namespace: "default", name: "api" }) !== undefined;
}

export function isApiPodReady(world: World): boolean {
  const statuses = apiPod(world)?.status?.containerStatuses ?? [];
  return statuses.length > 0 && statuses.every((status) => status.ready === true);
}
