twins: 20
reserved: 0
modest: 0
hungry: 20
