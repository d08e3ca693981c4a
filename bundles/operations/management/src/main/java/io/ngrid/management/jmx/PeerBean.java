package io.ngrid.management.jmx;

import io.ngrid.api.NodeId;
import io.ngrid.management.LatencyInfo;
import io.ngrid.management.PeerMXBean;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.view.NodeStatus;

/** The MXBean of a peer. */
final class PeerBean extends DescribedMBean implements PeerMXBean {
    private final Monitoring monitoring;
    private final NodeId peer;

    PeerBean(Monitoring monitoring, NodeId peer) {
        super(PeerMXBean.class);
        this.monitoring = monitoring;
        this.peer = peer;
    }

    private NodeStatus.PeerView peerView() {
        for (NodeStatus.PeerView candidate : monitoring.status().peers()) {
            if (candidate.node().equals(peer)) {
                return candidate;
            }
        }
        throw new IllegalStateException("the peer " + peer + " is no longer known");
    }

    private NodeSummary summary() {
        return monitoring.nodes().stream()
                .filter(node -> node.node().equals(peer.value()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the peer " + peer + " is no longer known"));
    }

    @Override
    public String getPeer() {
        return peer.value();
    }

    @Override
    public String getAddress() {
        return peerView().address();
    }

    @Override
    public boolean isConnected() {
        return peerView().connected();
    }

    @Override
    public boolean isTls() {
        return peerView().tls();
    }

    @Override
    public String getVersion() {
        return peerView().version();
    }

    @Override
    public boolean isVoter() {
        return peerView().voter();
    }

    @Override
    public String getMemberRole() {
        return peerView().role().toString();
    }

    @Override
    public String getStorageId() {
        return peerView().storageId();
    }

    @Override
    public String getDisk() {
        return peerView().disk().toString();
    }

    @Override
    public long getMatchIndex() {
        return peerView().matchIndex();
    }

    @Override
    public long getLagEntries() {
        return peerView().lagEntries();
    }

    @Override
    public long getLagBytes() {
        return peerView().lagBytes();
    }

    @Override
    public long getOutboundBytes() {
        return peerView().outboundBytes();
    }

    @Override
    public long getBytesIn() {
        return peerView().bytesIn();
    }

    @Override
    public long getBytesOut() {
        return peerView().bytesOut();
    }

    @Override
    public long getReconnects() {
        return peerView().reconnects();
    }

    @Override
    public long getSilentMillis() {
        return peerView().silentMillis();
    }

    @Override
    public long getUnreachableMillis() {
        return summary().unreachableMillis();
    }

    @Override
    public LatencyInfo getAckLatency() {
        return OpenData.of(summary().acks());
    }

    @Override
    public LatencyInfo getFsyncLatency() {
        return OpenData.of(summary().fsyncs());
    }

    @Override
    public long getDiskFreeBytes() {
        return summary().diskFreeBytes();
    }

    @Override
    public String getCertificateExpiry() {
        return OpenData.time(summary().certificateExpiryMillis());
    }
}
