covers: { cka: troubleshooting/nodes }
chapter: kubelet
variables:
  k: kubectl -n <<namespace>>
  path: [/etc/kubernetes/manifest, /etc/kubelet/manifests, /etc/kubernetes/static]
  config: /var/lib/kubelet/config.yaml
  manifest: /etc/kubernetes/manifests/<<app>>.yaml
# cspell:ignore ngnix
setUp:
  - 'ssh worker-1 "sed -i ''s,^staticPodPath.*,staticPodPath: <<path>>,'' <<config>>; systemctl restart kubelet"'
  - <<k>> run <<app>> --image=nginx:1.27 --dry-run=client -o yaml --command -- ngnix -g 'daemon off;' | ssh worker-1 'mkdir -p /etc/kubernetes/manifests; cat > <<manifest>>'
  - sleep 3
checks:
  - id: listed
    points: 2
    conditions:
      - { object: pod/<<app>>-worker-1, field: metadata.ownerReferences.*.kind, equals: Node }
      - { command: ssh worker-1 ls <<manifest>> }
      - after: [ssh worker-1 rm <<manifest>>, sleep 25]
        object: pod/<<app>>-worker-1
        absent: true
        message: source
  - id: running
    points: 2
    conditions:
      - { command: <<k>> exec <<app>>-worker-1 -- curl -s localhost, contains: Welcome to nginx }
solution: |
  ssh worker-1 grep staticPodPath <<config>>
  ssh worker-1 "sed -i s,<<path>>,/etc/kubernetes/manifests, <<config>>; systemctl restart kubelet"
  sleep 5
  <<k>> describe pod <<app>>-worker-1 | grep -A 3 'Last State'
  ssh worker-1 sed -i s/ngnix/nginx/ <<manifest>>
right:
  with-a-reload: { replace: { systemctl restart: systemctl daemon-reload; systemctl restart } }
wrong:
  kubelet-not-restarted: { replace: { "; systemctl restart kubelet": "" }, fails: listed }
  mirror-pod-deleted:
    { replace: { ssh worker-1 sed -i s/ngnix/nginx/ <<manifest>>: <<k>> delete pod <<app>>-worker-1 }, fails: running }
