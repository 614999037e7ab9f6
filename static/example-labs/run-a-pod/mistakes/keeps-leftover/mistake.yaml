fails: deleted
