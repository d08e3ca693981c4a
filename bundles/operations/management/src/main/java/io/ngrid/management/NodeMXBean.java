package io.ngrid.management;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ProviderType;

/** The JMX interface of a node. Each member is documented by its {@link Description}. */
@Description("A node of the cluster. Attributes come from its latest published status.")
@ProviderType
public interface NodeMXBean {
    @Description("ID of the node.")
    String getNode();

    @Description("NGrid version of the node.")
    String getVersion();

    @Description("Name of the cluster.")
    String getCluster();

    @Description("Random ID of the cluster; empty until the cluster has formed.")
    String getClusterId();

    @Description("Random ID of the data directory.")
    String getStorageId();

    @Description("Host and port that the node listens on.")
    String getAddress();

    @Description("State of the node: STARTING, FORMING, ELECTING, FOLLOWER, LEADER, REFUSED, DEGRADED or CLOSED.")
    String getState();

    @Description("Explains the state or a problem; empty if the node is healthy.")
    String getReason();

    @Description("Rejected configuration files and listener services, each with the error and what applies instead.")
    List<String> getRefusedFiles();

    @Description("The current leader; empty if there is none.")
    String getLeader();

    @Description("The current epoch (Raft term); increases with each election.")
    long getEpoch();

    @Description("The voters of the cluster.")
    List<String> getVoters();

    @Description("Membership role: voter, learner, leaving or removed; empty until the node has a cluster.")
    String getMemberRole();

    @Description(value = "W: the number of disks that hold an acknowledged write.", unit = "nodes")
    int getReplicationQuorum();

    @Description(value = "E: the number of votes that elect a leader.", unit = "nodes")
    int getElectionQuorum();

    @Description(value = "C: the number of disks that commit an entry.", unit = "nodes")
    int getCommitQuorum();

    @Description(value = "Reachable voters that are not degraded, including this node.", unit = "nodes")
    int getVotersHeard();

    @Description(value = "Number of reachable voters that can fail before writes are rejected.", unit = "nodes")
    int getFailuresTolerated();

    @Description("A membership problem that needs an operator, with the commands that resolve it; empty if there is"
            + " none.")
    String getMembershipWarning();

    @Description(value = "Peers with an open connection.", unit = "nodes")
    int getPeersConnected();

    @Description("Whether writes are currently accepted, as far as this node knows.")
    boolean isWritesAllowed();

    @Description(value = "First index retained in the log.", unit = "index")
    long getFirstIndex();

    @Description(value = "Last index of the log.", unit = "index")
    long getLastIndex();

    @Description(value = "Index up to which the log is durable on this node.", unit = "index")
    long getFlushedIndex();

    @Description(value = "Index up to which entries are committed.", unit = "index")
    long getCommitIndex();

    @Description(value = "Index up to which entries are applied on this node.", unit = "index")
    long getAppliedIndex();

    @Description(value = "Index of the latest checkpoint.", unit = "index")
    long getCheckpointIndex();

    @Description(value = "Index up to which every connected voter has the log.", unit = "index")
    long getReleaseIndex();

    @Description(
            value =
                    "Entries that the leader had at its last heartbeat and that are not durable on this node; 0 without a leader.",
            unit = "entries")
    long getLagEntries();

    @Description("Disk health: fine, slow, full or damaged; empty if unknown.")
    String getDisk();

    @Description(value = "Size of the data directory.", unit = "bytes")
    long getDiskBytes();

    @Description("Describes a full or slow disk, snapshot transfers, or catch-up progress with the estimated time"
            + " left; otherwise empty.")
    String getStorageNote();

    @Description(value = "Memory used by all maps: keys and values, plus 128 bytes per entry.", unit = "bytes")
    long getMapsMemoryBytes();

    @Description(value = "Memory limit for all maps while this node is the leader (maps.memory.max).", unit = "bytes")
    long getMapsMemoryMax();

    @Description(
            value =
                    "Memory used by the dead letters, delayed, blocked and in-flight elements and deduplication keys of all queues.",
            unit = "bytes")
    long getQueuesMemoryBytes();

    @Description(
            value = "Memory budget of all queues: the lowest limit of the connected voters (queues.memory.max).",
            unit = "bytes")
    long getQueuesMemoryMax();

    @Description("Number of log fsyncs since startup.")
    long getForces();

    @Description(value = "Duration of the last log fsync.", unit = "microseconds")
    long getLastForceMicros();

    @Description(value = "Duration of the longest log fsync since startup.", unit = "microseconds")
    long getMaxForceMicros();

    @Description("Elections that this node has started since startup.")
    long getElections();

    @Description("Leader changes since startup.")
    long getLeaderChanges();

    @Description("Inbound TLS handshakes that have failed since startup.")
    long getFailedHandshakes();

    @Description("In-flight operations of this node's callers.")
    long getPendingOperations();

    @Description("Operations that this node has accepted as leader and not yet answered.")
    long getPendingProposals();

    @Description("Running hash of the state at AppliedIndex, as 16 hexadecimal digits; identical on all nodes at the"
            + " same index. Empty until there is a state.")
    String getStateHash();

    @Description("Highest index at which a majority of voters is known to have the same state as this node.")
    long getAgreedIndex();

    @Description("Feature level of the cluster. Nodes whose version does not support it are rejected.")
    int getFeatureLevel();

    @Description(
            "Maximum cluster downtime that counts toward delays and TTLs if this node is elected" + " (downtime.max).")
    long getDowntimeMaxMillis();

    @Description(value = "Time since startup.", unit = "milliseconds")
    long getUptimeMillis();

    @Description("Whether all health checks pass.")
    boolean isHealthy();

    @Description("Whether this node can serve calls. Dead letters do not affect it.")
    boolean isReady();

    @Description("False if this node does not recover without an operator or a restart.")
    boolean isLive();

    @Description("One line per health check: OK or FAIL, name, detail.")
    List<String> getChecks();

    @Description(value = "Free space on the disk of the data directory; -1 if unknown.", unit = "bytes")
    long getDiskFreeBytes();

    @Description(value = "Size of the disk of the data directory; -1 if unknown.", unit = "bytes")
    long getDiskTotalBytes();

    @Description(
            "End of the last complete background check of the files, as an ISO 8601 time; empty if there was none.")
    String getLastStorageCheck();

    @Description("Damaged elements that this node has received from its peers since it started.")
    long getRepairedElements();

    @Description("Damaged queue files that this node has rewritten since it started.")
    long getRepairedFiles();

    @Description("Damaged queue files that this node still has to rewrite.")
    long getDamagedFiles();

    @Description("Queued elements that this node cannot read.")
    long getMissingElements();

    @Description("Elements of which no reachable member has an intact copy; 0 unless this node leads.")
    long getLostElements();

    @Description(
            value = "Size of a backup, or of the copy that a new node receives, as of the latest checkpoint.",
            unit = "bytes")
    long getCopyBytes();

    @Description("Further measurements of this node, by the names of their metrics without the prefix ngrid_.")
    Map<String, Long> getFigures();

    @Description("Name of the last good scheduled backup in this node's backup.directory; empty if there is none.")
    String getLastBackup();

    @Description(value = "Age of the last good scheduled backup; -1 if there is none.", unit = "milliseconds")
    long getLastBackupAgeMillis();

    @Description("Why the last scheduled backup has failed or is incomplete; empty if it has succeeded.")
    String getBackupFailure();

    @Description("Expiry of the node's certificate, as an ISO 8601 time; empty without TLS.")
    String getCertificateExpiry();

    @Description(
            value = "Whole days until the node's certificate expires; negative afterwards; null without TLS.",
            unit = "days")
    @Nullable
    Long getCertificateDaysLeft();

    @Description("Latency of the writes called on this node in the last minute.")
    LatencyInfo getWriteLatency();

    @Description("Latency of the reads called on this node in the last minute.")
    LatencyInfo getReadLatency();

    @Description("Latency of the log fsyncs in the last minute.")
    LatencyInfo getFsyncLatency();

    @Description(
            value = "Runs the health checks on a status that reflects all earlier writes. Returns one line per check.",
            reads = true)
    List<String> check();

    @Description(
            value = "Succeeds if the cluster keeps serving without this node, and otherwise fails with the reason."
                    + " It can take some seconds, and reserves nothing.",
            reads = true)
    String checkMayStop();

    @Description(
            value =
                    "Verifies all files of the node without changing them. Returns one tab-separated line per file"
                            + " (file, content, records, bytes, verdict, note), then 'verify: OK ...' or 'verify: CORRUPT ...'.",
            reads = true)
    String[] verify();

    @Description("Progress of the running 'backup' operation; empty if none is running.")
    String getBackupProgress();

    @Description("Writes a point-in-time backup of all queues and maps to a new directory on the node's machine,"
            + " while the cluster is running. Returns a summary.")
    String backup(@Description("Path on the node's machine. It must not exist, but its parent must.") String directory);

    @Description("Transfers leadership to the given node or, if that is empty, to the ready voter with the highest"
            + " ID; no call fails. Returns the new leader.")
    String transferLeadership(
            @Description("ID of the new leader; empty for the ready voter with the highest ID.") String nodeId);

    @Description(
            "WARNING: cannot be undone. Immediately raises the feature level to the highest that all nodes support, without waiting for"
                    + " upgrade.settle. No node can be downgraded afterwards.")
    String upgrade();

    @Description(
            "Steps of this node's latest 'installRelease', each with its time. The last one starts with OK or FAILED.")
    List<String> getInstallationProgress();

    @Description(
            "WARNING: restarts this node. Starts to upgrade or downgrade it to the release in a KAR, and returns immediately."
                    + " The MBean Installation shows the result; this MBean is absent during the restart.")
    String installRelease(
            @Description("Path or file: URL of the KAR on the node's machine.") String file,
            @Description(
                            "Empty, or options separated by semicolons: 'dry-run=true' only lists the bundles that would restart,"
                                    + " 'force=true' installs even if the cluster cannot spare this node, and 'timeout=10m' waits longer.")
                    String options);

    @Description("Promotes a learner that has caught up to a voter, replacing the node's lost storage if it had one.")
    String promote(@Description("ID of the learner.") String nodeId);

    @Description(
            "WARNING: the node stops serving. Removes a node from the cluster. Calls on that node fail afterwards.")
    String remove(@Description("ID of a voter or learner.") String nodeId);

    @Description(
            "WARNING: fewer than a majority can lose writes. Sets the number of disks that must hold a write before it is acknowledged: majority, or 1 to the"
                    + " number of voters.")
    String changeReplicationQuorum(@Description("'majority', or a number of disks.") String quorum);

    @Description(
            "WARNING: cannot be undone. Raises the feature level like 'upgrade', but ignores disconnected voters. If they return with an older version, they are rejected until they are upgraded.")
    String upgradeWithoutAbsent();

    @Description(
            "WARNING: can lose data. Recovers from permanent quorum loss: this node becomes a single-node cluster at its next start. Writes that only the missing nodes have are lost.")
    String forceRecover(
            @Description("Empty for a dry run; 'yes-lose-what-only-missing-nodes-have' to recover.")
                    String confirmation);

    @Description(
            "WARNING: can lose data. Deletes files that this node has kept, for example from before a refill, which may be the last copy of some data.")
    String deleteKeptFiles(@Description("The subdirectory that the finding files-kept names.") String directory);

    @Description("Progress of the running restore or import operation; empty if none is running.")
    String getRestoreProgress();

    @Description("Loads all queues and maps of a backup into the running cluster. Returns a summary.")
    String restore(
            @Description("A backup, or the data directory of a stopped node, on the node's machine.") String directory,
            @Description("What to do if a target is not empty: 'fail', which changes nothing, or 'append'.")
                    String ifNotEmpty);

    @Description("Loads one queue of a backup into the running cluster. Returns a summary.")
    String restoreQueue(
            @Description("A backup, or the data directory of a stopped node, on the node's machine.") String directory,
            @Description("Name of the queue in the backup, or topic:NAME for a topic and its subscriptions.")
                    String queue,
            @Description("Name of the queue to load it into; empty to keep the name.") String newName,
            @Description("What to do if a target is not empty: 'fail', which changes nothing, or 'append'.")
                    String ifNotEmpty);

    @Description("Loads one map of a backup into the running cluster. Returns a summary.")
    String restoreMap(
            @Description("A backup, or the data directory of a stopped node, on the node's machine.") String directory,
            @Description("Name of the map in the backup.") String map,
            @Description("Name of the map to load it into; empty to keep the name.") String newName,
            @Description("What to do if a target is not empty: 'fail', which changes nothing, or 'append'.")
                    String ifNotEmpty);

    @Description("Loads queues and maps from JSON Lines into the running cluster. Returns a summary.")
    String importLines(
            @Description("A file on the node's machine, as bin/ngrid-export writes it.") String file,
            @Description("What to do if a target is not empty: 'fail', which changes nothing, or 'append'.")
                    String ifNotEmpty);
}
