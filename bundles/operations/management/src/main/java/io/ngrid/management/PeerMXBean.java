package io.ngrid.management;

import org.osgi.annotation.versioning.ProviderType;

/** The JMX interface of a peer. Each member is documented by its {@link Description}. */
@Description("A peer, as seen from this node.")
@ProviderType
public interface PeerMXBean {
    @Description("ID of the peer.")
    String getPeer();

    @Description("Address of the peer.")
    String getAddress();

    @Description("Whether a connection is open.")
    boolean isConnected();

    @Description("Whether the open connection is protected by TLS.")
    boolean isTls();

    @Description("NGrid version of the peer; unknown if it reports none, as releases before 1.0.0 do; empty if it is"
            + " not connected.")
    String getVersion();

    @Description("Whether the peer is a voter.")
    boolean isVoter();

    @Description("Membership role of the peer with its current storage: voter, learner, leaving or removed; empty if"
            + " unknown.")
    String getMemberRole();

    @Description("Random ID of the peer's data directory; empty if it has never connected.")
    String getStorageId();

    @Description("Disk health reported by the peer: 'fine', 'full or slow' or 'damaged'; empty if unknown.")
    String getDisk();

    @Description(
            value = "On the leader, the highest index that the peer has acknowledged; otherwise -1.",
            unit = "index")
    long getMatchIndex();

    @Description(value = "On the leader, the peer's lag in entries; otherwise -1.", unit = "entries")
    long getLagEntries();

    @Description(value = "On the leader, the peer's lag in bytes; otherwise -1.", unit = "bytes")
    long getLagBytes();

    @Description(value = "Bytes waiting to be sent to the peer.", unit = "bytes")
    long getOutboundBytes();

    @Description(value = "Bytes received from the peer since startup.", unit = "bytes")
    long getBytesIn();

    @Description(value = "Bytes sent to the peer since startup.", unit = "bytes")
    long getBytesOut();

    @Description("Connections established to the peer since startup, excluding the first.")
    long getReconnects();

    @Description(value = "Time since the peer's last message; -1 if there was none.", unit = "milliseconds")
    long getSilentMillis();

    @Description(
            value = "Time since the connection was lost; -1 if it is open, or the time is unknown.",
            unit = "milliseconds")
    long getUnreachableMillis();

    @Description("Latency of the peer's acknowledgements in the last minute, as measured by the leader.")
    LatencyInfo getAckLatency();

    @Description("Latency of the peer's log fsyncs in the last minute.")
    LatencyInfo getFsyncLatency();

    @Description(value = "Free space on the disk of the peer's data directory; -1 if unknown.", unit = "bytes")
    long getDiskFreeBytes();

    @Description("Expiry of the peer's certificate, as an ISO 8601 time; empty without TLS or if unknown.")
    String getCertificateExpiry();
}
