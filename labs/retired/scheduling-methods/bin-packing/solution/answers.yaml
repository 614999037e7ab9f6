victims: [ mail, news ]
afterwards: gone
