# Gives the pods of kubernetes.yaml the claim of kubernetes-backup.yaml, and a backup every night:
#
#   kubectl patch statefulset ngrid --patch-file deployment/kubernetes-backup-patch.yaml
#
spec:
  template:
    spec:
      containers:
        - name: ngrid
          env:
            - name: NGRID_BACKUP_CRON
              value: 30 2 * * *
            - name: NGRID_BACKUP_DIRECTORY
              value: /backup
          volumeMounts:
            - name: backup
              mountPath: /backup
      volumes:
        - name: backup
          persistentVolumeClaim:
            claimName: ngrid-backup
