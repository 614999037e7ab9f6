change: A trial of a log shipper waits for a ConfigMap that does not exist. The application does not need it.
