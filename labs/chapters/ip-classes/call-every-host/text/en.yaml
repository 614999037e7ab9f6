level:
  learned: "224.0.0.1 and the broadcast 255.255.255.255 reach every host on one cable. The printer is found, but the web shop is turning every customer away."
checks:
  found: { title: The printer reveals its address }
messages:
  found:
    expected: a reply from the printer
    observed: there was none
    happened: "The printer has picked a new address somewhere in 169.254."
    next: The bar shows the first number of class D. Ping from `checkout`, with `-c 2`.
  other-group:
    expected: a reply from the printer
    observed: there was none
    happened: "{address} is a group, but no host here has joined it."
    next: Take the first number of class D, followed by .0.0.1.
  subnet:
    expected: a reply from the printer
    observed: there was none
    happened: "That broadcast woke the phones, but the printer is no longer in their network."
    next: Try a group in class D.
  guess:
    expected: a reply from the printer
    observed: there was none
    happened: "One guess of 65,000, and the router dropped it."
    next: Call all hosts at once, with a group in class D.
  one-host:
    expected: a reply from the printer
    observed: there was none
    happened: "{address} is in class {letter}, so it is no group."
    next: Read the first number of class D off the bar.
hints:
  - Class D starts at 224.0.0.0. Add one to the last number.
simplified:
  - These devices reply to a group's ping. Linux, like this router, ignores it unless `net.ipv4.icmp_echo_ignore_broadcasts` is 0.
