# The file is not a manifest.
standard: [two-detours]

right:
  raises-the-start:
    edits:
      dnsmasq.conf: |
        -dhcp-range=192.168.0.201,192.168.0.202
        +dhcp-range=192.168.0.205,192.168.0.206

wrong:
  forgets-the-last:
    fails: printer
    edits:
      dnsmasq.conf: |
        -dhcp-range=192.168.0.201,192.168.0.202
        +dhcp-range=192.168.0.201,192.168.0.203
  one-address:
    move: harmful
    fails: phones
    edits:
      dnsmasq.conf: |
        -dhcp-range=192.168.0.201,192.168.0.202
        +dhcp-range=192.168.0.201,192.168.0.201
