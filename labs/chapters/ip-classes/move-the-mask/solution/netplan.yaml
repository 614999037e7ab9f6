# The checkout's network settings
network:
  bridges:
    lan:
      addresses:
        - 192.168.0.10/22
      routes:
        - to: default
          via: 192.168.0.1 # the router
