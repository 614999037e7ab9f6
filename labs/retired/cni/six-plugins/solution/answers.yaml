plugins:
  bridge: { makes: cable-and-bridge, mac: yes, ip: yes, host: yes, lan: no }
  ipvlan: { makes: on-eth0, mac: no, ip: yes, host: no, lan: yes }
  loopback: { makes: nothing, mac: no, ip: no, host: no, lan: no }
  macvlan: { makes: on-eth0, mac: yes, ip: yes, host: no, lan: yes }
  ptp: { makes: cable, mac: yes, ip: yes, host: yes, lan: no }
  vlan: { makes: on-eth0, mac: no, ip: yes, host: no, lan: no }
