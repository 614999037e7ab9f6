/** Returns a CNI configuration list: the bridge plugin with host-local IPAM, followed by one more plugin. */
export function conflistWith(chainedPlugin: string): string {
  return `{
  "cniVersion": "1.0.0",
  "name": "pods",
  "plugins": [
    {
      "type": "bridge",
      "bridge": "cni0",
      "isGateway": true,
      "ipMasq": true,
      "ipam": {
        "type": "host-local",
        "ranges": [[{ "subnet": "10.22.0.0/24" }]],
        "routes": [{ "dst": "0.0.0.0/0" }]
      }
    },
    ${chainedPlugin}
  ]
}
`;
}

/** The configuration with support for host ports. */
export const PODS_CONFLIST: string = conflistWith(`{ "type": "portmap", "capabilities": { "portMappings": true } }`);
