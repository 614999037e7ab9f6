change: A one-off export Job failed because it was started without an argument. The application does not depend on it.
