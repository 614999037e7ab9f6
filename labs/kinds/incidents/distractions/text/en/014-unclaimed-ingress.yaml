change: An Ingress for the staff was created with the class `internal`. No controller has that class, so it gets no address and routes nothing.
