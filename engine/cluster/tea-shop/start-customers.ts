import type { Service } from "../../api/generated/types.ts";
import type { Address } from "../../foundations/kernel/process.ts";
import { BALANCER, runtimeOf } from "../addresses.ts";
import type { ProcessSpec } from "../boot/spec.ts";
import { objectAt } from "../queries/objects.ts";
import type { World } from "../world.ts";
import type { CustomersSettings, ShopCustomers } from "./customers.ts";

/** An unused address of the Service CIDR, for a Service that does not exist or has no cluster IP. */
const NOWHERE = "10.96.0.0";

/** Like a flow, customers keep the address that their Service has when they start. */
export function shopCustomersSpec(world: World, customers: ShopCustomers): ProcessSpec {
  const { name, namespace = "default", service = "", address, node = world.topology.nodes[0]?.name ?? "" } = customers;
  const found = objectAt(world, { plural: "services", namespace, name: service }) as Service | undefined;
  const { clusterIP = "None" } = found?.spec ?? {};
  const settings: CustomersSettings =
    address === undefined
      ? { ...customers, via: runtimeOf(node), ip: clusterIP === "None" ? NOWHERE : clusterIP }
      : { ...customers, via: BALANCER, ip: address };
  return { address: shopCustomersAt(name), program: "shop-customers", settings };
}

export function shopCustomersAt(name: string): Address {
  return `internet/shop-customers-${name}`;
}
