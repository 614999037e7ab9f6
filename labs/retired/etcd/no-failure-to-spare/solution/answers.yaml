spare: 0
