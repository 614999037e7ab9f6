wakes: nobody
