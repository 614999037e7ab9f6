ssh checkout ping -c 2 224.0.0.1
