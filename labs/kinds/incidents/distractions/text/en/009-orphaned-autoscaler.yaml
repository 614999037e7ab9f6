change: An autoscaler was created for the Deployment `<<api>>-batch`, which has not been released yet. It reports warnings, and scales nothing.
