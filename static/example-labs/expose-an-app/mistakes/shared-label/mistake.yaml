fails: endpoints
