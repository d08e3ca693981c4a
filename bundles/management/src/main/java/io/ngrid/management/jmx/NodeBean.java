package io.ngrid.management.jmx;

import io.ngrid.api.NodeId;
import io.ngrid.management.NodeMXBean;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.ListenerNotFoundException;
import javax.management.MBeanInfo;
import javax.management.MBeanNotificationInfo;
import javax.management.NotificationEmitter;
import javax.management.NotificationFilter;
import javax.management.NotificationListener;
import org.jspecify.annotations.Nullable;

/** The MXBean of a node. Attributes come from its latest published status. */
final class NodeBean extends DescribedMBean implements NodeMXBean, NotificationEmitter {
    private final NodeView view;
    private final Supplier<List<String>> refusedFiles;

    private final NotificationListeners notifications;
    private volatile String backupProgress = "";

    NodeBean(NodeView view, Supplier<List<String>> refusedFiles, NotificationListeners notifications) {
        super(NodeMXBean.class);
        this.notifications = notifications;
        this.view = view;
        this.refusedFiles = refusedFiles;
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

    /** Adds the notifications, which StandardMBean omits. */
    @Override
    public MBeanInfo getMBeanInfo() {
        MBeanInfo info = super.getMBeanInfo();
        return new MBeanInfo(
                info.getClassName(),
                info.getDescription(),
                info.getAttributes(),
                info.getConstructors(),
                info.getOperations(),
                getNotificationInfo(),
                info.getDescriptor());
    }

    private NodeStatus status() {
        return view.status();
    }

    @Override
    public String getNode() {
        return status().node().value();
    }

    @Override
    public String getVersion() {
        return status().version();
    }

    @Override
    public String getCluster() {
        return status().cluster();
    }

    @Override
    public String getClusterId() {
        return status().clusterId();
    }

    @Override
    public String getStorageId() {
        return status().storageId();
    }

    @Override
    public String getAddress() {
        return status().address();
    }

    @Override
    public String getState() {
        return status().state().name();
    }

    @Override
    public String getReason() {
        return status().reason();
    }

    @Override
    public List<String> getRefusedFiles() {
        return Stream.concat(refusedFiles.get().stream(), view.refusedFiles().stream())
                .toList();
    }

    @Override
    public String getLeader() {
        NodeId leader = status().leader();
        return leader == null ? "" : leader.value();
    }

    @Override
    public long getEpoch() {
        return status().epoch();
    }

    @Override
    public List<String> getVoters() {
        return status().voters().stream().map(NodeId::value).toList();
    }

    @Override
    public String getMemberRole() {
        return status().role().toString();
    }

    @Override
    public int getReplicationQuorum() {
        return status().quorums().replication();
    }

    @Override
    public int getElectionQuorum() {
        return status().quorums().election();
    }

    @Override
    public int getCommitQuorum() {
        return status().quorums().commit();
    }

    @Override
    public int getVotersHeard() {
        return status().quorums().heard();
    }

    @Override
    public int getFailuresTolerated() {
        return status().quorums().mayFail();
    }

    @Override
    public String getMembershipWarning() {
        return status().quorums().warning();
    }

    @Override
    public int getPeersConnected() {
        return (int)
                status().peers().stream().filter(NodeStatus.PeerView::connected).count();
    }

    @Override
    public boolean isWritesAllowed() {
        return status().quorums().writesAllowed();
    }

    @Override
    public long getFirstIndex() {
        return status().log().firstIndex();
    }

    @Override
    public long getLastIndex() {
        return status().log().lastIndex();
    }

    @Override
    public long getFlushedIndex() {
        return status().log().flushedIndex();
    }

    @Override
    public long getCommitIndex() {
        return status().log().commitIndex();
    }

    @Override
    public long getAppliedIndex() {
        return status().applied().index();
    }

    @Override
    public long getCheckpointIndex() {
        return status().applied().checkpointIndex();
    }

    @Override
    public long getReleaseIndex() {
        return status().log().releaseIndex();
    }

    @Override
    public long getLagEntries() {
        return status().log().lagEntries();
    }

    @Override
    public String getDisk() {
        return status().disk().health().toString();
    }

    @Override
    public long getDiskBytes() {
        return status().disk().bytes();
    }

    @Override
    public String getStorageNote() {
        return status().disk().note();
    }

    @Override
    public long getMapsMemoryBytes() {
        return status().applied().mapsBytes();
    }

    @Override
    public long getMapsMemoryMax() {
        return status().applied().mapsMaxBytes();
    }

    @Override
    public long getForces() {
        return status().disk().fsyncs();
    }

    @Override
    public long getLastForceMicros() {
        return status().disk().lastFsyncMicros();
    }

    @Override
    public long getMaxForceMicros() {
        return status().disk().maxFsyncMicros();
    }

    @Override
    public long getElections() {
        return status().activity().elections();
    }

    @Override
    public long getLeaderChanges() {
        return status().activity().leaderChanges();
    }

    @Override
    public long getFailedHandshakes() {
        return status().activity().failedHandshakes();
    }

    @Override
    public long getPendingOperations() {
        return status().activity().pendingOperations();
    }

    @Override
    public long getPendingProposals() {
        return status().activity().pendingProposals();
    }

    @Override
    public String getStateHash() {
        return status().applied().hash();
    }

    @Override
    public int getFeatureLevel() {
        return status().featureLevel();
    }

    @Override
    public long getDowntimeMaxMillis() {
        return status().downtimeMax().toMillis();
    }

    @Override
    public long getAgreedIndex() {
        return status().applied().agreedIndex();
    }

    @Override
    public long getUptimeMillis() {
        return status().activity().uptimeMillis();
    }

    @Override
    public String[] verify() {
        StorageReport report = operation(() -> view.verify());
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
    public String getBackupProgress() {
        return backupProgress;
    }

    @Override
    public String backup(String directory) {
        try {
            return operation(() -> view.backup(Path.of(directory), progress -> backupProgress = progress));
        } finally {
            backupProgress = "";
        }
    }

    @Override
    public String upgrade() {
        return operation(() -> view.upgrade(false));
    }

    @Override
    public String promote(String nodeId) {
        return operation(() -> view.promote(new NodeId(nodeId)));
    }

    @Override
    public String remove(String nodeId) {
        return operation(() -> view.remove(new NodeId(nodeId)));
    }

    @Override
    public String changeReplicationQuorum(String quorum) {
        return operation(() -> view.replicationQuorum(Quorums.parse(quorum)));
    }

    @Override
    public String transferLeadership(String nodeId) {
        return operation(() -> view.transferLeadership(nodeId.isEmpty() ? null : new NodeId(nodeId))
                .summary());
    }
}
