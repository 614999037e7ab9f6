fails: no-lost
