afterwards: replaced
