right:
  rows-reversed:
    says: the last row first
    answers:
      plugins:
        vlan: { makes: on-eth0, mac: no, ip: yes, host: no, lan: no }
        ptp: { makes: cable, mac: yes, ip: yes, host: yes, lan: no }
        macvlan: { makes: on-eth0, mac: yes, ip: yes, host: no, lan: yes }
        loopback: { makes: nothing, mac: no, ip: no, host: no, lan: no }
        ipvlan: { makes: on-eth0, mac: no, ip: yes, host: no, lan: yes }
        bridge: { makes: cable-and-bridge, mac: yes, ip: yes, host: yes, lan: no }
  columns-reversed:
    says: the last column first
    answers:
      plugins:
        bridge: { lan: no, host: yes, ip: yes, mac: yes, makes: cable-and-bridge }
        ipvlan: { lan: yes, host: no, ip: yes, mac: no, makes: on-eth0 }
        loopback: { lan: no, host: no, ip: no, mac: no, makes: nothing }
        macvlan: { lan: yes, host: no, ip: yes, mac: yes, makes: on-eth0 }
        ptp: { lan: no, host: yes, ip: yes, mac: yes, makes: cable }
        vlan: { lan: no, host: no, ip: yes, mac: no, makes: on-eth0 }
  capitals-in-cells:
    says: capital letters in the cells
    answers:
      plugins:
        bridge: { makes: CABLE-AND-BRIDGE, mac: YES, ip: YES, host: YES, lan: NO }
        ipvlan: { makes: ON-ETH0, mac: NO, ip: YES, host: NO, lan: YES }
        loopback: { makes: NOTHING, mac: NO, ip: NO, host: NO, lan: NO }
        macvlan: { makes: ON-ETH0, mac: YES, ip: YES, host: NO, lan: YES }
        ptp: { makes: CABLE, mac: YES, ip: YES, host: YES, lan: NO }
        vlan: { makes: ON-ETH0, mac: NO, ip: YES, host: NO, lan: NO }

wrong:
  plugins-ptp-makes-cable-and-bridge:
    says: "ptp/makes: cable-and-bridge"
    answers: { plugins/ptp/makes: cable-and-bridge }
    fails: makes
  plugins-macvlan-makes-cable:
    says: "macvlan/makes: cable"
    answers: { plugins/macvlan/makes: cable }
    fails: makes
  plugins-ipvlan-mac-yes:
    says: "ipvlan/mac: yes"
    answers: { plugins/ipvlan/mac: yes }
    fails: mac
    message: mac/parents-mac
  plugins-macvlan-mac-no: { says: "macvlan/mac: no", answers: { plugins/macvlan/mac: no }, fails: mac }
  plugins-loopback-ip-yes: { says: "loopback/ip: yes", answers: { plugins/loopback/ip: yes }, fails: ip }
  plugins-macvlan-host-yes:
    says: "macvlan/host: yes"
    answers: { plugins/macvlan/host: yes }
    fails: host
    message: host/isolated
  plugins-ipvlan-host-yes:
    says: "ipvlan/host: yes"
    answers: { plugins/ipvlan/host: yes }
    fails: host
    message: host/isolated
  plugins-ptp-host-no: { says: "ptp/host: no", answers: { plugins/ptp/host: no }, fails: host }
  plugins-bridge-lan-yes:
    says: "bridge/lan: yes"
    answers: { plugins/bridge/lan: yes }
    fails: lan
    message: lan/unknown-range
  plugins-vlan-lan-yes:
    says: "vlan/lan: yes"
    answers: { plugins/vlan/lan: yes }
    fails: lan
    message: lan/tagged
  plugins-ipvlan-lan-no: { says: "ipvlan/lan: no", answers: { plugins/ipvlan/lan: no }, fails: lan }
evidence:
  plugins:
    nothing: "Four rows are recorded, and the README of ipvlan states its row. The recording kernel had no VLAN devices."
