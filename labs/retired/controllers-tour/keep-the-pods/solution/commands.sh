kubectl delete deployment shop --cascade=orphan
