package io.ngrid.spi.view;

/**
 * The scheduled backups in the directory of one node. In a shared directory, another node may have written them.
 *
 * @param directory the value of {@code backup.directory}; empty if the node schedules no backups
 * @param latest the name of the newest verified and complete backup of this cluster there; empty if there is none
 * @param ageMillis the time since that backup began; -1 if there is none
 * @param failure why the last attempt has failed, or its backup is incomplete; empty if it has succeeded
 * @param overdue whether a backup is long past its time
 * @since 1.10
 */
public record BackupStatus(String directory, String latest, long ageMillis, String failure, boolean overdue) {
    /** The node schedules no backups, or does not report them. */
    public static final BackupStatus OFF = new BackupStatus("", "", -1, "", false);
}
