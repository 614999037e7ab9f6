change: A Pod that asks for a GPU node was started. The cluster has none, so it stays `Pending` and uses nothing.
