sizes: { 700m: done, 1500m: deferred, 3000m: infeasible }
