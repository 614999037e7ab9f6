import type { DrillInput } from "./report.ts";

const SHOP = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: shop
          image: registry.example.com/shop:1.4
          ports:
            - name: http
              containerPort: 8080
          envFrom:
            - secretRef:
                name: shop-database
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: shop
  ports:
    - port: 80
      targetPort: http
`;

/** An ordinary first Deployment, which fails the drills until it is patched. */
export const DRILL_EXAMPLE: DrillInput = { files: { "shop.yaml": SHOP } };
