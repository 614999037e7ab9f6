level:
  learned: "Without a DHCP reply, a host picks a random 169.254 address, which works only on its own cable. But this printer has no display to tell you which."
checks:
  printer: { title: The printer lands in 169.254 }
  phones: { title: Both phones get an address }
messages:
  printer:
    expected: an address in 169.254.0.0/16
    happened: The printer asks last, and the pool still has {found} for it.
    next: Lower the last number. Both ends belong to the pool.
  phones:
    expected: a lease for each phone
    happened: A guest's phone got nothing either, and fell into 169.254 with the printer.
    next: Leave one address in 192.168.0 for each phone.
hints:
  - Two phones need two addresses, such as .201 and .202.
simplified:
  - Each try begins without leases. A real dnsmasq picks addresses from the pool by a hash, and not in order.
