change: The front end was rolled out with `TZ=UTC`, which had no effect.
