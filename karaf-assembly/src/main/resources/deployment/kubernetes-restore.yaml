# Restores a backup into a new volume for the pod ngrid-0 of kubernetes.yaml: see docs/operate/restore-cluster.md.
# Set the image and the backup's directory first. The claim ngrid-backup is that of kubernetes-backup.yaml.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-ngrid-0
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 10Gi
---
apiVersion: batch/v1
kind: Job
metadata:
  name: ngrid-restore
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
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
      containers:
        - name: restore
          image: registry.example.com/ngrid:VERSION
          args: [ngrid-restore, --node, ngrid-0, /backup/monday]
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/ngrid
            - name: backup
              mountPath: /backup
              readOnly: true
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: data-ngrid-0
        - name: backup
          persistentVolumeClaim:
            claimName: ngrid-backup
