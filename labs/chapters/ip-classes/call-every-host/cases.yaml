right:
  broadcasts-to-all:
    commands:
      - ssh checkout ping -b -c 2 255.255.255.255
      - ssh checkout ping -b -c 2 192.168.3.255

wrong:
  only-the-subnet:
    commands:
      - ssh checkout ping -b -c 2 192.168.3.255
    move: half-repair
    fails: found
    message: subnet
  only-the-group:
    commands:
      - ssh checkout ping -b -c 2 224.0.0.1
    fails: phones
    message: everyone
  foreign-broadcast:
    commands:
      - ssh checkout ping -b -c 2 192.168.3.255
      - ssh checkout ping -b -c 2 169.254.255.255
    fails: found
    message: foreign
  one-phone:
    commands:
      - ssh checkout ping -b -c 2 192.168.0.3
    fails: phones
    message: unshared
