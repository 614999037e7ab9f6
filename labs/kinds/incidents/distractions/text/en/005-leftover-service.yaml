change: An old manifest brought back the Service `<<api>>-v1`. It has no endpoints, and no clients either.
