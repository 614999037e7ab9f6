ssh checkout ping -b -c 2 224.0.0.1
ssh checkout ip route add 169.254.14.211 dev lan
