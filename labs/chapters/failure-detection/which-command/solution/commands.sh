kubectl create configmap try
etcdctl alarm list
etcdctl compact $(etcdctl endpoint status -w json | grep -o '"revision":[0-9]*' | cut -d: -f2)
etcdctl defrag --cluster
etcdctl alarm disarm
