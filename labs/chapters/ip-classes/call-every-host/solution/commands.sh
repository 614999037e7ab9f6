ssh checkout ping -b -c 2 192.168.3.255
ssh checkout ping -b -c 2 224.0.0.1
