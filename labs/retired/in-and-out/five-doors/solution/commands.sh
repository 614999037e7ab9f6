kubectl expose deployment shop --name=inside --port=80
kubectl expose deployment shop --name=nodes --port=80 --type=NodePort
kubectl expose deployment shop --name=balancer --port=80 --type=LoadBalancer
kubectl create ingress names --class=workbook --rule='shop.example/*=inside:80'
