right:
  types-the-last-of-each:
    commands:
      - ssh checkout ifconfig lan 255.0.0.7
      - ssh checkout ifconfig lan 239.0.0.7
      - ssh checkout ifconfig lan 223.0.0.7
      - ssh checkout ifconfig lan 191.0.0.7

wrong:
  flips-a-late-bit:
    commands:
      - ssh checkout ifconfig lan 43.0.0.7
    fails: classes
    message: same
  stops-at-c:
    commands:
      - ssh checkout ifconfig lan 138.0.0.7
      - ssh checkout ifconfig lan 202.0.0.7
    fails: classes
  stops-at-the-error:
    commands:
      - ssh checkout ifconfig lan 138.0.0.7
      - ssh checkout ifconfig lan 202.0.0.7
      - ssh checkout ifconfig lan 234.0.0.7
    fails: classes
    message: multicast
  skips-to-e:
    commands:
      - ssh checkout ifconfig lan 250.0.0.7
    fails: classes
    message: reserved
