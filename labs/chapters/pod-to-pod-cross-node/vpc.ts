// Calculates how many network interfaces (ENIs) the AWS VPC CNI plugin attaches to an instance. Follows
// amazon-vpc-cni-k8s pkg/ipamd/ipamd.go, isDatastorePoolTooLow.
// Not modeled: prefix delegation, MINIMUM_IP_TARGET, detaching ENIs.

export interface Ec2InstanceType {
  /** The maximum number of ENIs. */
  readonly cards: number;
  /** The number of addresses per ENI. */
  readonly addresses: number;
}

/** Source: docs.aws.amazon.com, EC2, Maximum IP addresses per network interface. */
export const INSTANCE_TYPES: Readonly<Record<string, Ec2InstanceType>> = {
  "t3.small": { cards: 3, addresses: 4 },
  "m5.large": { cards: 3, addresses: 10 },
  "m5.xlarge": { cards: 4, addresses: 15 },
};

/** These use the machine's own address: aws-node and kube-proxy. Source: awslabs/amazon-eks-ami, eni-max-pods.txt. */
const HOST_NETWORK_PODS = 2;

/** The first address of each ENI belongs to the instance, so Pods cannot use it. */
export function maxPodsOn({ cards, addresses }: Ec2InstanceType): number {
  return cards * (addresses - 1) + HOST_NETWORK_PODS;
}

/** The spare capacity that the plugin keeps: whole ENIs (WARM_ENI_TARGET), or addresses (WARM_IP_TARGET). */
export type WarmTarget = { readonly cards: number } | { readonly addresses: number };

/** Returns the number of attached ENIs when this many Pods need an address of their own. */
export function eniCountFor({ cards: max, addresses }: Ec2InstanceType, pods: number, warmTarget: WarmTarget): number {
  const podsPerEni = addresses - 1;
  const spareAddresses = "cards" in warmTarget ? warmTarget.cards * podsPerEni : warmTarget.addresses;
  let enis = 1;
  while (enis < max && enis * podsPerEni - pods < spareAddresses) enis += 1;
  return enis;
}
