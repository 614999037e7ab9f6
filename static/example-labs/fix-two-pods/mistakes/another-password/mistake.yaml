fails: database
