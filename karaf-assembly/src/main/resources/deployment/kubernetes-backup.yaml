# The claim that the pods share for their backups: see docs/operate/containers.md.
# It is not in kubernetes.yaml, because not every storage class can share a volume. A claim for each pod is no alternative,
# because Kubernetes cannot add one to an existing StatefulSet.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: ngrid-backup
spec:
  # Add a storageClassName if the default class lacks this mode.
  accessModes: [ReadWriteMany]
  resources:
    requests:
      # Eight copies of a full data volume: seven old backups and a new one.
      storage: 80Gi
