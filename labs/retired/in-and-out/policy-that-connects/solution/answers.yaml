elsewhere: still-in
