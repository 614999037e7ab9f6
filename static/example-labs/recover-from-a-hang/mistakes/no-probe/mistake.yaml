fails: recovers
