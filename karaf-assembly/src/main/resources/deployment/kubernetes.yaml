# Three nodes with TLS. Create the secrets ngrid-tls and ngrid-admin, and set the image first: see docs/operate/containers.md.
# kubernetes-backup.yaml and kubernetes-backup-patch.yaml add backups.
apiVersion: v1
kind: Service
metadata:
  name: ngrid
spec:
  clusterIP: None
  # No node is ready until the cluster has formed, and it forms through these names.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: ngrid
  ports:
    - name: ngrid
      port: 7400
    - name: http
      port: 8181
    - name: amqps
      port: 5671
---
# For AMQP clients that take only one address. It has only the ready pods.
apiVersion: v1
kind: Service
metadata:
  name: ngrid-amqp
spec:
  selector:
    app.kubernetes.io/name: ngrid
  ports:
    - name: amqps
      port: 5671
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ngrid
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: ngrid
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: ngrid
      ports:
        - port: 7400
    # AMQP clients in this namespace.
    - from:
        - podSelector: {}
      ports:
        - port: 5671
    # Prometheus: set its namespace, and add that of a proxy for the console. Probes and kubectl port-forward need no rule.
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: 8181
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ngrid
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: ngrid
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ngrid
spec:
  serviceName: ngrid
  replicas: 3
  # The cluster forms only when all its nodes run.
  podManagementPolicy: Parallel
  # With Parallel, a rolling update would delete a pod while another one is down. Run bin/ngrid-rollout after each change.
  updateStrategy:
    type: OnDelete
    # Removes the default from a StatefulSet that was created with the other strategy.
    rollingUpdate: null
  selector:
    matchLabels:
      app.kubernetes.io/name: ngrid
  template:
    metadata:
      labels:
        app.kubernetes.io/name: ngrid
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8181"
        prometheus.io/path: /ngrid-metrics/metrics
    spec:
      # Workers finish their elements, and the leader hands over, within this time.
      terminationGracePeriodSeconds: 60
      # A service named ngrid-x would add variables such as NGRID_X_PORT, which the entry point refuses.
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: ngrid
      containers:
        - name: ngrid
          image: registry.example.com/ngrid:VERSION
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: DOMAIN
              value: ngrid.$(NAMESPACE).svc.cluster.local
            - name: NGRID_NODE_ID
              value: $(POD)
            # The pod's full name is in its /etc/hosts, so the node can listen before DNS has the name.
            - name: NGRID_HOST
              value: $(POD).$(DOMAIN)
            - name: NGRID_PEERS
              value: ngrid-0.$(DOMAIN):7400, ngrid-1.$(DOMAIN):7400, ngrid-2.$(DOMAIN):7400
            - name: NGRID_TLS_CERTIFICATE
              value: /etc/ngrid/tls/tls.crt
            - name: NGRID_TLS_KEY
              value: /etc/ngrid/tls/tls.key
            - name: NGRID_TLS_TRUSTED
              value: /etc/ngrid/tls/ca.crt
            - name: NGRID_ADMIN_PASSWORD_FILE
              value: /etc/ngrid/admin/password
            # For the probes and Prometheus. The console still accepts only loopback connections, as from kubectl port-forward.
            - name: NGRID_HTTP_HOST
              value: 0.0.0.0
            # AMQP with TLS. Clients need a user; see docs/operate/deployment.md.
            - name: NGRID_AMQP_HOST
              value: 0.0.0.0
            - name: NGRID_AMQP_PORT
              value: "5671"
            - name: NGRID_AMQP_TLS_CERTIFICATE
              value: /etc/ngrid/tls/tls.crt
            - name: NGRID_AMQP_TLS_KEY
              value: /etc/ngrid/tls/tls.key
            - name: NGRID_QUEUE_ORDERS_NAME
              value: orders
            - name: NGRID_JAVA_OPTS
              value: -Xmx1g -XX:+ExitOnOutOfMemoryError
          ports:
            - name: ngrid
              containerPort: 7400
            - name: http
              containerPort: 8181
            - name: amqps
              containerPort: 5671
          # Allows five minutes for Karaf to start. Replaying the log and waiting for a quorum do not count.
          startupProbe:
            httpGet:
              path: /ngrid-metrics/live
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 60
          # Passes without a quorum and on a degraded node, because a restart helps neither.
          livenessProbe:
            httpGet:
              path: /ngrid-metrics/live
              port: http
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          # Fails after a start until the node has caught up.
          # Several failures in a row, so that an election does not make all pods unready.
          readinessProbe:
            httpGet:
              path: /ngrid-metrics/ready
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 3
          resources:
            requests:
              cpu: "1"
              memory: 2Gi
            limits:
              memory: 2Gi
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/ngrid
            # Without subPath, so that the node sees a renewed certificate.
            - name: tls
              mountPath: /etc/ngrid/tls
              readOnly: true
            - name: admin
              mountPath: /etc/ngrid/admin
              readOnly: true
      volumes:
        - name: admin
          secret:
            secretName: ngrid-admin
            defaultMode: 288 # 0440
        - name: tls
          secret:
            secretName: ngrid-tls
            defaultMode: 288 # 0440
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
