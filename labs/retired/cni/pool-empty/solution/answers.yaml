step: address
