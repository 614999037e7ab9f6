right:
  broadcasts:
    commands: [ssh checkout ping -c 2 -b 255.255.255.255]

wrong:
  group-zero:
    commands: [ssh checkout ping -c 2 224.0.0.0]
    fails: found
    message: other-group
  own-subnet:
    commands: [ssh checkout ping -c 2 -b 192.168.3.255]
    fails: found
    message: subnet
  guesses:
    commands: [ssh checkout ping -c 2 169.254.1.1]
    fails: found
    message: guess
  class-e:
    commands: [ssh checkout ping -c 2 240.0.0.1]
    fails: found
    message: one-host
