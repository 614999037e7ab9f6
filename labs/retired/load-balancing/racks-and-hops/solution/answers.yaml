devices: { tor: mac, core: ip, border: ip, lvs: port, mgw: port, nat: port, nginx: url, ingress: url }
same-rack: 1
other-rack: 3
other-site: 4
usable: 254
smallest: 26
left: bgp
