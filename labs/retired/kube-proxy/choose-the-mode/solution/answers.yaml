place: configuration
userspace: stops
