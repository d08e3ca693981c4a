package io.ngrid.management;

import java.util.List;

/** A node of the grid, as it last described itself. */
@Description("A node of the grid, as it last described itself.")
public interface NodeMXBean {
    /**
     * ID of the node.
     *
     * @return its value
     */
    @Description("ID of the node.")
    String getNode();

    /**
     * NGrid version of the node.
     *
     * @return a version such as 1.0.0
     */
    @Description("NGrid version of the node.")
    String getVersion();

    /**
     * Name of the cluster.
     *
     * @return its value
     */
    @Description("Name of the cluster.")
    String getCluster();

    /**
     * Random ID of the cluster; empty before it formed.
     *
     * @return its value
     */
    @Description("Random ID of the cluster; empty before it formed.")
    String getClusterId();

    /**
     * Random ID of the data directory.
     *
     * @return its value
     */
    @Description("Random ID of the data directory.")
    String getStorageId();

    /**
     * Host and port at which the node listens.
     *
     * @return its value
     */
    @Description("Host and port at which the node listens.")
    String getAddress();

    /**
     * What the node is doing: STARTING, FORMING, ELECTING, FOLLOWER, LEADER, REFUSED, DEGRADED or CLOSED.
     *
     * @return its value
     */
    @Description("What the node is doing: STARTING, FORMING, ELECTING, FOLLOWER, LEADER, REFUSED, DEGRADED or CLOSED.")
    String getState();

    /**
     * Why, in one sentence; empty when all is well.
     *
     * @return its value
     */
    @Description("Why, in one sentence; empty when all is well.")
    String getReason();

    /**
     * What is wrong with files in etc, and what counts in their place; one sentence for each file.
     *
     * @return its value
     */
    @Description("What is wrong with files in etc, and what counts in their place; one sentence for each file.")
    List<String> getRefusedFiles();

    /**
     * The leader that this node follows; empty without one.
     *
     * @return its value
     */
    @Description("The leader that this node follows; empty without one.")
    String getLeader();

    /**
     * The epoch; it rises with each election.
     *
     * @return its value
     */
    @Description("The epoch; it rises with each election.")
    long getEpoch();

    /**
     * The voters of the cluster.
     *
     * @return its value
     */
    @Description("The voters of the cluster.")
    List<String> getVoters();

    /**
     * What this node is to the cluster.
     *
     * @return voter, learner, leaving or removed; empty before it has a cluster
     */
    @Description("What this node is to the cluster: voter, learner, leaving or removed; empty before it has one.")
    String getMemberRole();

    /**
     * W: the number of disks that hold an acknowledged write.
     *
     * @return its value
     */
    @Description(value = "W: the number of disks that hold an acknowledged write.", unit = "nodes")
    int getReplicationQuorum();

    /**
     * E: the number of votes that elect a leader.
     *
     * @return its value
     */
    @Description(value = "E: the number of votes that elect a leader.", unit = "nodes")
    int getElectionQuorum();

    /**
     * C: the number of disks that commit an entry.
     *
     * @return its value
     */
    @Description(value = "C: the number of disks that commit an entry.", unit = "nodes")
    int getCommitQuorum();

    /**
     * Voters that this node reaches and that are not degraded, itself included.
     *
     * @return its value
     */
    @Description(value = "Voters that this node reaches and that are not degraded, itself included.", unit = "nodes")
    int getVotersHeard();

    /**
     * How many of these may still fail before writes are refused.
     *
     * @return its value
     */
    @Description(
            value = "How many of the voters that are heard may still fail before writes are refused.",
            unit = "nodes")
    int getFailuresTolerated();

    /**
     * A membership that needs an operator's decision.
     *
     * @return the problem and the commands that resolve it, or an empty string
     */
    @Description("A membership that needs a decision, with the commands that resolve it; empty if there is none.")
    String getMembershipWarning();

    /**
     * Peers with an open connection.
     *
     * @return its value
     */
    @Description(value = "Peers with an open connection.", unit = "nodes")
    int getPeersConnected();

    /**
     * Whether writes are accepted now, as far as this node knows.
     *
     * @return its value
     */
    @Description("Whether writes are accepted now, as far as this node knows.")
    boolean isWritesAllowed();

    /**
     * First index still in the log.
     *
     * @return its value
     */
    @Description(value = "First index still in the log.", unit = "index")
    long getFirstIndex();

    /**
     * Last index of the log.
     *
     * @return its value
     */
    @Description(value = "Last index of the log.", unit = "index")
    long getLastIndex();

    /**
     * Index up to which the log is durable here.
     *
     * @return its value
     */
    @Description(value = "Index up to which the log is durable here.", unit = "index")
    long getFlushedIndex();

    /**
     * Index up to which entries are committed.
     *
     * @return its value
     */
    @Description(value = "Index up to which entries are committed.", unit = "index")
    long getCommitIndex();

    /**
     * Index up to which entries are applied here.
     *
     * @return its value
     */
    @Description(value = "Index up to which entries are applied here.", unit = "index")
    long getAppliedIndex();

    /**
     * Index of the latest checkpoint.
     *
     * @return its value
     */
    @Description(value = "Index of the latest checkpoint.", unit = "index")
    long getCheckpointIndex();

    /**
     * Index up to which every connected voter has the log.
     *
     * @return its value
     */
    @Description(value = "Index up to which every connected voter has the log.", unit = "index")
    long getReleaseIndex();

    /**
     * Entries that the leader had at its last heartbeat, and that are not durable here.
     *
     * @return their number; 0 without a leader
     */
    @Description(
            value =
                    "Entries that the leader had at its last heartbeat, and that are not durable here; 0 without a leader.",
            unit = "entries")
    long getLagEntries();

    /**
     * How the disk is.
     *
     * @return fine, slow, full or damaged; empty if unknown
     */
    @Description("How the disk is: fine, slow, full or damaged; empty if unknown.")
    String getDisk();

    /**
     * What the data directory takes.
     *
     * @return its value
     */
    @Description(value = "What the data directory takes.", unit = "bytes")
    long getDiskBytes();

    /**
     * That the disk is full or slow, how far snapshots are that are on their way, or how far this node has caught up.
     *
     * @return one sentence, empty if none of these
     */
    @Description("That the disk is full or slow, how far snapshots are that are on their way, or how far this node has"
            + " caught up, with the time left; empty if none of these.")
    String getStorageNote();

    /**
     * What all maps take in memory.
     *
     * @return bytes of keys and values, and 128 an entry
     */
    @Description(value = "What all maps take in memory: keys and values, and 128 an entry.", unit = "bytes")
    long getMapsMemoryBytes();

    /**
     * How much memory all maps may take when this node leads.
     *
     * @return maps.memory.max
     */
    @Description(value = "How much memory all maps may take when this node leads.", unit = "bytes")
    long getMapsMemoryMax();

    /**
     * Number of fsyncs of the log since the start.
     *
     * @return its value
     */
    @Description("Number of fsyncs of the log since the start.")
    long getForces();

    /**
     * Duration of the last fsync of the log.
     *
     * @return its value
     */
    @Description(value = "Duration of the last fsync of the log.", unit = "microseconds")
    long getLastForceMicros();

    /**
     * Duration of the longest fsync of the log since the start.
     *
     * @return its value
     */
    @Description(value = "Duration of the longest fsync of the log since the start.", unit = "microseconds")
    long getMaxForceMicros();

    /**
     * Elections that this node began since start.
     *
     * @return its value
     */
    @Description("Elections that this node began since start.")
    long getElections();

    /**
     * Changes of leader since start.
     *
     * @return its value
     */
    @Description("Changes of leader since start.")
    long getLeaderChanges();

    /**
     * TLS handshakes of callers that have not proved who they are, since start.
     *
     * @return its value
     */
    @Description("TLS handshakes of callers that have not proved who they are, since start.")
    long getFailedHandshakes();

    /**
     * Operations of this node's callers under way.
     *
     * @return its value
     */
    @Description("Operations of this node's callers under way.")
    long getPendingOperations();

    /**
     * Operations taken on here as leader and not yet answered.
     *
     * @return its value
     */
    @Description("Operations taken on here as leader and not yet answered.")
    long getPendingProposals();

    /**
     * Running hash of the state applied here; equal on all nodes at equal index.
     *
     * @return 16 hexadecimal digits; empty before there is a state
     */
    @Description("Running hash of the state applied here (at AppliedIndex); equal on all nodes at equal index.")
    String getStateHash();

    /**
     * Highest index at which a majority of voters is known to have the state that this node has.
     *
     * @return its value
     */
    @Description("Highest index at which a majority of voters is known to have the state that this node has.")
    long getAgreedIndex();

    /**
     * Feature level that the cluster has reached: versions that do not know it are refused.
     *
     * @return its value
     */
    @Description("Feature level that the cluster has reached: versions that do not know it are refused.")
    int getFeatureLevel();

    /**
     * The effective value of {@code downtime.max} on this node.
     *
     * @return milliseconds
     */
    @Description("Longest downtime of the cluster that counts towards delays and TTLs if this node is elected.")
    long getDowntimeMaxMillis();

    /**
     * Time since start.
     *
     * @return its value
     */
    @Description(value = "Time since start.", unit = "milliseconds")
    long getUptimeMillis();

    /**
     * Reads all files of the node and changes nothing; takes as long as reading them takes.
     *
     * @return a line for each file: file, content, records, bytes, verdict and note, separated by tabs; the last one is
     *     {@code verify: OK ...} or {@code verify: CORRUPT ...}
     */
    @Description(
            value = "Reads all files of the node and changes nothing. A line for each: file, content, records, bytes,"
                    + " verdict, note; the last one is 'verify: OK ...' or 'verify: CORRUPT ...'.",
            reads = true)
    String[] verify();

    /**
     * What the backup that this MBean writes is at.
     *
     * @return a sentence; empty if it writes none
     */
    @Description("How far the backup is that the operation 'backup' writes now; empty if it writes none.")
    String getBackupProgress();

    /**
     * Writes all queues and maps, as of one instant, into a new directory of the node's machine, while the cluster works.
     *
     * @param directory the directory; must not exist yet
     * @return what was written, as a sentence
     */
    @Description(
            "Writes all queues and maps, as of one instant, into a new directory of the node's machine, while the cluster"
                    + " works. Returns what was written.")
    String backup(String directory);

    /**
     * Has this node, which must lead, hand the leadership over, as before maintenance; no call fails.
     *
     * @param nodeId the node that is to lead; empty for the highest that is ready
     * @return who leads now, after how many milliseconds
     */
    @Description(
            "Has this node, which must lead, hand the leadership over to the given node, or, if that is empty, to the"
                    + " highest that is ready. Returns who leads now.")
    String transferLeadership(String nodeId);

    /**
     * Has the cluster use at once what all of its nodes know by now; none can go back to an older version afterwards.
     *
     * @return what it does, as a sentence
     */
    @Description(
            "Has the cluster use at once what all of its nodes know by now, without waiting for upgrade.settle. No node can"
                    + " go back to an older version afterwards. Only at the leader.")
    String upgrade();

    /**
     * Makes a learner a voter, also in the place of the disk that its node has lost.
     *
     * @param nodeId the learner
     * @return what was done, as a sentence
     */
    @Description(
            "Makes a node that has joined and has everything a voter, also in the place of the disk that it has lost. Only at"
                    + " the leader.")
    String promote(String nodeId);

    /**
     * Takes a node out of the cluster.
     *
     * @param nodeId the node
     * @return what was done, as a sentence
     */
    @Description(
            "Takes a node out of the cluster: it takes no part any more, and its callers get errors. Only at the leader.")
    String remove(String nodeId);

    /**
     * Sets on how many disks a write is before it is acknowledged.
     *
     * @param quorum majority, or 1 to the number of voters
     * @return what was done, as a sentence
     */
    @Description(
            "Sets on how many disks a write is before it is acknowledged: majority, or 1 to the number of voters. Only at the"
                    + " leader.")
    String changeReplicationQuorum(String quorum);
}
