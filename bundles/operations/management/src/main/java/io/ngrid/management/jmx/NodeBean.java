package io.ngrid.management.jmx;

import io.ngrid.spi.admin.ClusterOperations;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.spi.view.Selection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.ListenerNotFoundException;
import javax.management.MBeanNotificationInfo;
import javax.management.NotificationEmitter;
import javax.management.NotificationFilter;
import javax.management.NotificationListener;
import org.jspecify.annotations.Nullable;

/** The MXBean of a node: its operations and notifications. */
final class NodeBean extends NodeAttributes implements NotificationEmitter {
    private final Management management;
    private final NotificationListeners notifications;
    private final Progress backupProgress = new Progress();
    private final Progress restoreProgress = new Progress();

    NodeBean(Management management, NotificationListeners notifications) {
        super(management.monitoring());
        this.management = management;
        this.notifications = notifications;
    }

    private ClusterOperations cluster() {
        return management.cluster(Caller.actor());
    }

    @Override
    public void addNotificationListener(
            NotificationListener listener, @Nullable NotificationFilter filter, @Nullable Object handback) {
        notifications.add(listener, filter, handback);
    }

    @Override
    public void removeNotificationListener(NotificationListener listener) throws ListenerNotFoundException {
        notifications.remove(listener);
    }

    @Override
    public void removeNotificationListener(
            NotificationListener listener, @Nullable NotificationFilter filter, @Nullable Object handback)
            throws ListenerNotFoundException {
        notifications.remove(listener, filter, handback);
    }

    @Override
    public MBeanNotificationInfo[] getNotificationInfo() {
        return NodeNotifications.info(); // also called from the superclass constructor
    }

    @Override
    public String[] verify() {
        StorageReport report = operation(() -> cluster().verify());
        List<String> lines = new ArrayList<>();
        for (FileCheck file : report.files()) {
            lines.add(String.join(
                    "\t",
                    file.file(),
                    file.content(),
                    String.valueOf(file.records()),
                    String.valueOf(file.bytes()),
                    file.verdict().toString(),
                    file.note()));
        }
        lines.add(report.summary());
        return lines.toArray(String[]::new);
    }

    @Override
    public List<String> check() {
        voidOperation(management.monitoring()::statusNow);
        return getChecks();
    }

    @Override
    public String checkMayStop() {
        HealthCheck check = operation(management.monitoring()::mayStop);
        if (!check.ok()) {
            throw new IllegalStateException("this node may not stop now: " + check.detail());
        }
        return check.detail();
    }

    @Override
    public String getBackupProgress() {
        return backupProgress.latest;
    }

    @Override
    public String backup(String directory) {
        return backupProgress.track(progress -> cluster().backup(Arguments.newDirectory(directory), progress));
    }

    @Override
    public String getRestoreProgress() {
        return restoreProgress.latest;
    }

    @Override
    public String restore(String directory, String ifNotEmpty) {
        return load(directory, () -> Selection.ALL, ifNotEmpty);
    }

    @Override
    public String restoreQueue(String directory, String queue, String newName, String ifNotEmpty) {
        return load(directory, () -> new Selection(queue, null, Arguments.optional(newName)), ifNotEmpty);
    }

    @Override
    public String restoreMap(String directory, String map, String newName, String ifNotEmpty) {
        return load(directory, () -> new Selection(null, map, Arguments.optional(newName)), ifNotEmpty);
    }

    @Override
    public String importLines(String file, String ifNotEmpty) {
        return restoreProgress.track(
                progress -> cluster().importLines(Path.of(file), Arguments.append(ifNotEmpty), progress));
    }

    @Override
    public String upgrade() {
        return operation(() -> cluster().upgrade(false));
    }

    @Override
    public List<String> getInstallationProgress() {
        return operation(() -> cluster().installationProgress());
    }

    @Override
    public String installRelease(String file, String options) {
        return operation(() -> {
            Map<String, String> given = Arguments.options(options);
            String force = given.remove("force");
            String timeout = given.remove("timeout");
            String dryRun = given.remove("dry-run");
            if (!given.isEmpty()
                    || Stream.of(force, dryRun).anyMatch(flag -> flag != null && !flag.matches("true|false"))) {
                throw new IllegalArgumentException(
                        "nothing was installed: the options are dry-run=true, force=true and timeout=DURATION");
            }
            if ("true".equals(dryRun)) {
                return String.join("\n", cluster().previewRelease(file, timeout));
            }
            cluster().installRelease(file, "true".equals(force), timeout);
            return "started; the MBean Installation shows the steps and the result";
        });
    }

    @Override
    public String upgradeWithoutAbsent() {
        return operation(() -> cluster().upgrade(true));
    }

    @Override
    public String forceRecover(String confirmation) {
        return operation(() -> cluster().forceRecover(Arguments.confirmed(confirmation)));
    }

    @Override
    public String deleteKeptFiles(String directory) {
        return operation(() -> cluster().deleteKeptFiles(directory.strip()));
    }

    @Override
    public String promote(String nodeId) {
        return operation(() -> cluster().promote(nodeId));
    }

    @Override
    public String remove(String nodeId) {
        return operation(() -> cluster().remove(nodeId));
    }

    @Override
    public String changeReplicationQuorum(String quorum) {
        return operation(() -> cluster().setQuorum(quorum));
    }

    @Override
    public String transferLeadership(String nodeId) {
        return operation(() -> cluster().transferLeadership(nodeId).summary());
    }

    private String load(String directory, Supplier<Selection> selection, String ifNotEmpty) {
        return restoreProgress.track(progress ->
                cluster().restore(Path.of(directory), selection.get(), Arguments.append(ifNotEmpty), progress));
    }

    /** The latest progress message of a long operation. */
    private static final class Progress {
        volatile String latest = "";

        String track(Function<Consumer<String>, String> body) {
            try {
                return operation(() -> body.apply(message -> latest = message));
            } finally {
                latest = "";
            }
        }
    }
}
