package io.ngrid.management.jmx;

import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.management.LatencyInfo;
import io.ngrid.management.NodeMXBean;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.spi.view.NodeStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The attributes of a node's MXBean that come from its latest status and measurements. */
abstract class NodeAttributes extends DescribedMBean implements NodeMXBean {
    private final Monitoring monitoring;

    NodeAttributes(Monitoring monitoring) {
        super(NodeMXBean.class);
        this.monitoring = monitoring;
    }

    private NodeSummary summary() {
        return monitoring.nodes().stream()
                .filter(NodeSummary::local)
                .findFirst()
                .orElseThrow();
    }

    private NodeStatus status() {
        return monitoring.status();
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
        return monitoring.refusedFiles();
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
    public long getQueuesMemoryBytes() {
        return status().applied().queueResources().memoryBytes();
    }

    @Override
    public long getQueuesMemoryMax() {
        return status().applied().queueResources().budgetBytes();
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
    public boolean isHealthy() {
        return monitoring.checks().stream().allMatch(HealthCheck::ok);
    }

    @Override
    public boolean isReady() {
        return monitoring.readiness().stream().allMatch(HealthCheck::ok);
    }

    @Override
    public boolean isLive() {
        return monitoring.liveness().ok();
    }

    @Override
    public List<String> getChecks() {
        return monitoring.checks().stream().map(Printable::of).toList();
    }

    @Override
    public long getDiskFreeBytes() {
        return summary().diskFreeBytes();
    }

    @Override
    public long getDiskTotalBytes() {
        return summary().diskTotalBytes();
    }

    @Override
    public String getLastStorageCheck() {
        return OpenData.time(summary().integrity().lastCheckMillis());
    }

    @Override
    public long getRepairedElements() {
        return summary().integrity().repairedElements();
    }

    @Override
    public long getRepairedFiles() {
        return summary().integrity().repairedFiles();
    }

    @Override
    public long getDamagedFiles() {
        return summary().integrity().damagedFiles();
    }

    @Override
    public long getMissingElements() {
        return summary().integrity().missingElements();
    }

    @Override
    public long getLostElements() {
        return summary().integrity().lostElements();
    }

    @Override
    public Map<String, Long> getFigures() {
        Map<String, Long> byKey = new LinkedHashMap<>();
        monitoring.figures().forEach((figure, value) -> byKey.put(figure.key(), value));
        return byKey;
    }

    @Override
    public long getCopyBytes() {
        return status().disk().copyBytes();
    }

    @Override
    public String getLastBackup() {
        return summary().backups().latest();
    }

    @Override
    public long getLastBackupAgeMillis() {
        return summary().backups().ageMillis();
    }

    @Override
    public String getBackupFailure() {
        return summary().backups().failure();
    }

    @Override
    public String getCertificateExpiry() {
        return OpenData.time(summary().certificateExpiryMillis());
    }

    @Override
    public @Nullable Long getCertificateDaysLeft() {
        return OpenData.daysLeft(summary().certificateExpiryMillis());
    }

    @Override
    public LatencyInfo getWriteLatency() {
        return OpenData.of(summary().writes());
    }

    @Override
    public LatencyInfo getReadLatency() {
        return OpenData.of(summary().reads());
    }

    @Override
    public LatencyInfo getFsyncLatency() {
        return OpenData.of(summary().fsyncs());
    }
}
