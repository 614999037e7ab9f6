create-twice:
  kind: predict-run
  options: [fails, same, second]
  right: fails
  misconceptions: { same: create-is-idempotent }
  section: api-server#storage
  run:
    cluster: { workers: 1 }
    commands:
      - |-
        cat > script.ts <<'EOF'
        const path = "/api/v1/namespaces/default/configmaps";
        const sign = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "sign" } };
        api.create(path, sign);
        try { api.create(path, sign); } catch (error) { console.log(error.code); }
        EOF
      - node script.ts
    matches: ^409$
read-outside-the-loop:
  kind: predict-run
  options: [second, none, last]
  right: none
  misconceptions: { second: conflicts-pass }
  section: etcd#concurrent-writes-and-resourceversion
  run:
    cluster: { workers: 1 }
    commands:
      - kubectl create configmap stock --from-literal=count=5
      - |-
        cat > script.ts <<'EOF'
        const path = "/api/v1/namespaces/default/configmaps/stock";
        const stock = api.get(path);
        api.patch(path, { data: { count: "4" } }, "merge");
        let failures = 0;
        for (let attempt = 1; attempt <= 10; attempt++) {
          try { api.update(path, stock); break; } catch (error) { failures++; }
        }
        console.log(failures);
        EOF
      - node script.ts
    matches: ^10$
two-patches:
  kind: predict-run
  options: [later, conflict, both]
  right: both
  misconceptions: { later: patch-replaces }
  section: the-schema-protects-your-data
  run:
    cluster: { workers: 1 }
    commands:
      - kubectl create configmap stock --from-literal=count=5
      - |-
        cat > script.ts <<'EOF'
        const path = "/api/v1/namespaces/default/configmaps/stock";
        api.patch(path, { data: { tea: "1" } }, "merge");
        api.patch(path, { data: { cake: "2" } }, "merge");
        console.log(api.get(path).data.tea + api.get(path).data.cake);
        EOF
      - node script.ts
    matches: ^12$
status-on-the-main-path:
  kind: predict-run
  options: [ignored, stored, refused]
  right: ignored
  misconceptions: { stored: status-is-a-field }
  section: troubleshooting
  run:
    cluster: { workers: 1 }
    commands:
      - kubectl create deployment web --image=nginx --replicas=0
      - |-
        cat > script.ts <<'EOF'
        const path = "/apis/apps/v1/namespaces/default/deployments/web";
        const result = api.patch(path, { status: { replicas: 7 } }, "merge");
        console.log(result.status.replicas ?? 0);
        EOF
      - node script.ts
    matches: ^0$

patch-a-counter:
  options:
    - three
    - lost
    - conflict
  right: lost
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/#patch-and-apply
  section: etcd#lost-updates

one-watch:
  options:
    - once
    - change
    - collector
  right: change
  source: https://book.kubebuilder.io/reference/watching-resources
  section: controllers#the-reconcile-loop
