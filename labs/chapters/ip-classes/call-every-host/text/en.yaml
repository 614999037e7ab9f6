level:
  learned: "The multicast group 224.0.0.1 reaches every host on a cable, though many ignore such pings. Meanwhile, the web shop is turning every customer away."
checks:
  phones: { title: One ping wakes only the two phones }
  found: { title: The printer replies }
messages:
  found:
    expected: one ping for the phones, and one that finds the printer
    observed: one is missing
    happened: "The printer has picked a new address somewhere in 169.254."
    next: Use the command in the example, with an address from a band.
  subnet:
    expected: one ping for the phones, and one that finds the printer
    observed: one is missing
    happened: "That broadcast woke the phones, but the printer is no longer in their network."
    next: Press ↑, and try another band.
  everyone:
    expected: one ping for the phones, and one that finds the printer
    observed: one is missing
    happened: "That ping woke every device, and there is the printer!"
    next: Press ↑, and try a band that leaves the printer out.
  foreign:
    expected: one ping for the phones, and one that finds the printer
    observed: one is missing
    happened: "{address} is outside the checkout's network, so the ping went to the router, which dropped it."
    next: Press ↑, and try a band that the checkout is in too.
  unshared:
    expected: one ping for the phones, and one that finds the printer
    observed: one is missing
    happened: "These hosts do not share {address}."
    next: Press ↑, and try another band.
hints:
  - A band works if it lies below both the checkout and the hosts that you want.
simplified:
  - These devices reply to a group's ping. Linux, like this router, ignores it unless `net.ipv4.icmp_echo_ignore_broadcasts` is 0.
