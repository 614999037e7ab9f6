version: 1
area: nodes
chapter: dns
symptom: fragile
touches: [nodes, dns, web, api]
variables:
  server: [10.96.0.53, 10.100.0.10, 10.96.0.2]
  both: for node in worker-1 worker-2; do ssh $node
change:
  - ssh worker-1 'sudo sed -i s/10.96.0.10/<<server>>/ /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet'
  - ssh worker-2 'sudo sed -i s/10.96.0.10/<<server>>/ /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet'
diagnosis:
  - run: kubectl run test --image=busybox:1.37 --rm -i -q --restart=Never -- cat /etc/resolv.conf
    shows: <<server>>
  - { run: kubectl -n kube-system get service kube-dns, shows: 10.96.0.10 }
  - { run: ssh worker-1 sudo grep -A 1 clusterDNS /var/lib/kubelet/config.yaml, shows: <<server>> }
solution:
  - <<both>> 'sudo sed -i s/<<server>>/10.96.0.10/ /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet'; done
right:
  second-service:
    - kubectl -n kube-system expose service kube-dns --name=dns --cluster-ip=<<server>> --port=53 --protocol=UDP
wrong:
  restart-dns:
    commands: [kubectl -n kube-system rollout restart deployment/coredns]
    fails: lasting
    when: { holds: 'commands.exists(c, c.stdout.matches("coredns.*(restarted|deleted)"))' }
revised:
  exposedBy:
    - |-
      kubectl -n <<ns>> create -f - <<'EOF'
      apiVersion: batch/v1
      kind: Job
      metadata: { name: preflight }
      spec:
        backoffLimit: 0
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: check
                image: busybox:1.37
                command: [nslookup, <<db>>.<<ns>>.svc.cluster.local]
                resources: { requests: { cpu: 10m }, limits: { memory: 32Mi } }
      EOF
  diagnosis:
    - { run: kubectl -n <<ns>> get pods, shows: ^preflight-.* Error }
    - { run: kubectl -n <<ns>> logs job/preflight, shows: no servers could be reached }
    - run: kubectl run test --image=busybox:1.37 --rm -i -q --restart=Never -- cat /etc/resolv.conf
      shows: <<server>>
    - { run: kubectl -n kube-system get service kube-dns, shows: 10.96.0.10 }
    - { run: ssh worker-1 sudo grep -A 1 clusterDNS /var/lib/kubelet/config.yaml, shows: <<server>> }
