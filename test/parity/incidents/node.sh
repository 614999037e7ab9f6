# shellcheck shell=bash
# Prepares a machine of cluster.sh for kubeadm, as a simulated node is: bash node.sh POD-CIDR REGISTRY
set -eu
[ -e /run/booted ]
sysctl -qw net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1
mkdir -p /etc/cni/net.d /etc/containerd /opt/cni /etc/kubernetes/manifests /lib/modules
cp -r /usr/lib/cni /opt/cni/bin
cat >/etc/cni/net.d/10-containerd-net.conflist <<CONFIG
{
  "cniVersion": "1.0.0",
  "name": "containerd-net",
  "plugins": [
    {
      "type": "bridge",
      "bridge": "cni0",
      "isGateway": true,
      "ipMasq": false,
      "hairpinMode": true,
      "ipam": {
        "type": "host-local",
        "ranges": [[{ "subnet": "$1" }]],
        "routes": [{ "dst": "0.0.0.0/0" }]
      }
    },
    { "type": "portmap", "capabilities": { "portMappings": true } }
  ]
}
CONFIG
iptables -t nat -N IP-MASQ-AGENT
iptables -t nat -A POSTROUTING -m addrtype ! --dst-type LOCAL -j IP-MASQ-AGENT
for range in 169.254.0.0/16 10.0.0.0/8 172.16.0.0/12 192.168.0.0/16; do iptables -t nat -A IP-MASQ-AGENT -d $range -j RETURN; done
iptables -t nat -A IP-MASQ-AGENT -j MASQUERADE

cat >/etc/containerd/config.toml <<CONFIG
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
restrict_oom_score_adj = true
disable_apparmor = true
cni = { bin_dir = "/opt/cni/bin", conf_dir = "/etc/cni/net.d" }
registry.mirrors."*".endpoint = ["http://$2"]
CONFIG
systemctl start containerd
timeout 120 sh -c 'until ctr version; do sleep 1; done' &>/dev/null
# A simulated node has every image, so no pull may take long.
ctr --connect-timeout 60s -n k8s.io images pull --plain-http "$2/pause:1" >/dev/null
