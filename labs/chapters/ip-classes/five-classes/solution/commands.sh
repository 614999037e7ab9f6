ssh checkout ifconfig lan 170.0.0.7
ssh checkout ifconfig lan 234.0.0.7
ssh checkout ifconfig lan 250.0.0.7
ssh checkout ifconfig lan 218.0.0.7
