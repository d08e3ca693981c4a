package io.ngrid.management;

/** Another node, as this node sees it. */
@Description("Another node, as this node sees it.")
public interface PeerMXBean {
    /**
     * ID of the peer.
     *
     * @return its value
     */
    @Description("ID of the peer.")
    String getPeer();

    /**
     * Its address.
     *
     * @return its value
     */
    @Description("Its address.")
    String getAddress();

    /**
     * Whether a connection is open.
     *
     * @return its value
     */
    @Description("Whether a connection is open.")
    boolean isConnected();

    /**
     * Whether the open connection is protected by TLS.
     *
     * @return its value
     */
    @Description("Whether the open connection is protected by TLS.")
    boolean isTls();

    /**
     * NGrid version of the peer.
     *
     * @return a version such as 1.0.0; {@code unknown} if the peer reports none; empty if it is not connected
     */
    @Description(
            "Its NGrid version; unknown if it reports none, as releases before 1.0.0 do; empty if it is not connected.")
    String getVersion();

    /**
     * Whether it is a voter.
     *
     * @return its value
     */
    @Description("Whether it is a voter.")
    boolean isVoter();

    /**
     * What it is to the cluster with the storage that it has now.
     *
     * @return voter, learner, leaving or removed; empty if unknown
     */
    @Description("What it is to the cluster with the storage that it has now: voter, learner, leaving or removed.")
    String getMemberRole();

    /**
     * Random ID of its data directory.
     *
     * @return its value; empty if it was never met
     */
    @Description("Random ID of its data directory; empty if it was never met.")
    String getStorageId();

    /**
     * How its disk is.
     *
     * @return fine, full or slow, or damaged; empty if unknown
     */
    @Description("How its disk is, as it says itself: fine, full or slow, or damaged; empty if unknown.")
    String getDisk();

    /**
     * At a leader: highest index that it acknowledged; otherwise -1.
     *
     * @return its value
     */
    @Description(value = "At a leader: highest index that it acknowledged; otherwise -1.", unit = "index")
    long getMatchIndex();

    /**
     * At a leader: entries that it lacks; otherwise -1.
     *
     * @return its value
     */
    @Description(value = "At a leader: entries that it lacks; otherwise -1.", unit = "entries")
    long getLagEntries();

    /**
     * At a leader: how much of the leader's log it lacks; otherwise -1.
     *
     * @return its value
     */
    @Description(value = "At a leader: how much of the leader's log it lacks; otherwise -1.", unit = "bytes")
    long getLagBytes();

    /**
     * What waits to be sent to it.
     *
     * @return its value
     */
    @Description(value = "What waits to be sent to it.", unit = "bytes")
    long getOutboundBytes();

    /**
     * Received from it since start.
     *
     * @return its value
     */
    @Description(value = "Received from it since start.", unit = "bytes")
    long getBytesIn();

    /**
     * Sent to it since start.
     *
     * @return its value
     */
    @Description(value = "Sent to it since start.", unit = "bytes")
    long getBytesOut();

    /**
     * Connections made to it since start, but the first.
     *
     * @return its value
     */
    @Description("Connections made to it since start, but the first.")
    long getReconnects();

    /**
     * Time since it was last heard; -1 if never.
     *
     * @return its value
     */
    @Description(value = "Time since it was last heard; -1 if never.", unit = "milliseconds")
    long getSilentMillis();
}
