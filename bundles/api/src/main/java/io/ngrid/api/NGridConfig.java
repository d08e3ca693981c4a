package io.ngrid.api;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The immutable, validated configuration of a node. Create one with {@link #builder()}, which provides a default for
 * every setting. No duration may exceed 30 days.
 *
 * <p>This record does not gain new components. Newer settings are passed by key through {@link Builder#option}.
 *
 * @param cluster the cluster name; nodes with different cluster names reject each other
 * @param nodeId the ID of the node; cannot change for the lifetime of the data directory
 * @param host the address on which the node listens and which it advertises to its peers
 * @param port the TCP port, 1 to 65535, or 0 for any free port
 * @param peers the addresses of the other nodes, optionally including this one; empty for a single-node cluster
 * @param dataDirectory the directory for the node's durable state; must not be shared with another node
 * @param replicationQuorum the number of nodes (W) that must store a write before it is acknowledged, or 0 for a
 *     majority. Used only when the cluster forms; afterwards the value in the log applies
 * @param durability when a log entry is considered durably stored
 * @param heartbeat the heartbeat interval
 * @param electionTimeout the time without contact after which the leader is considered failed; at least 5 heartbeats
 * @param electionCatchupMax the maximum number of log bytes that a prospective leader fetches from a peer before it
 *     campaigns; 0 to 8 MiB
 * @param replicationLagMax the number of log bytes by which a connected node may lag before writes wait for it; 64 KiB
 *     to 1 TiB
 * @param snapshotRate the total rate at which the leader sends snapshots, in bytes per second; at least 64 KiB, or 0
 *     for no limit
 * @param mapsMemoryMax the memory limit for all maps in bytes, counted as described in {@link Builder#mapsMemoryMax};
 *     64 KiB to 1 TiB
 * @param handback whether leadership is transferred to a returning node with a higher ID
 * @param handbackDelay the time for which that node must be caught up and healthy before the transfer
 * @param operationTimeout the timeout of operations without a timeout parameter; other operations can also take this
 *     long to fail if the cluster does not respond
 * @param sessionTimeout the time after which the leader expires the session of an unreachable node; at least 10
 *     election timeouts
 * @param upgradeSettle the time for which all nodes must run a newer release before the cluster enables its features;
 *     until then, any node can be downgraded
 * @param membership which nodes become voters automatically
 * @param tls the TLS settings for traffic between nodes, or {@link Tls#NONE}
 * @param insecure whether to allow plaintext connections on non-loopback addresses, or alongside TLS while a cluster
 *     migrates to TLS
 * @param options additional settings by key; see {@link Builder#option}
 */
public record NGridConfig(
        String cluster,
        NodeId nodeId,
        String host,
        int port,
        List<PeerAddress> peers,
        Path dataDirectory,
        int replicationQuorum,
        Durability durability,
        Duration heartbeat,
        Duration electionTimeout,
        int electionCatchupMax,
        long replicationLagMax,
        long snapshotRate,
        long mapsMemoryMax,
        Handback handback,
        Duration handbackDelay,
        Duration operationTimeout,
        Duration sessionTimeout,
        Duration upgradeSettle,
        Membership membership,
        Tls tls,
        boolean insecure,
        Map<String, String> options) {
    /** The default TCP port. */
    public static final int DEFAULT_PORT = 7400;

    private static final int MAX_ELECTION_CATCHUP = 8 << 20;
    private static final long MIN_SNAPSHOT_RATE = 64 << 10;
    private static final long MIN_REPLICATION_LAG = 64 << 10;
    private static final long MAX_REPLICATION_LAG = 1L << 40;
    private static final long MIN_MAPS_MEMORY = 64 << 10;
    private static final long MAX_MAPS_MEMORY = 1L << 40;
    private static final Duration MAX_HANDBACK_DELAY = Duration.ofHours(1);
    private static final Duration MAX_TIME = Duration.ofDays(30);
    private static final Duration DEFAULT_UPGRADE_SETTLE = Duration.ofHours(1);

    /**
     * Creates a configuration and validates its settings, individually and against each other.
     *
     * @throws ConfigurationException if a setting is invalid; the message names the first one
     */
    public NGridConfig {
        Names.check("cluster", cluster);
        peers = List.copyOf(peers);
        options = Map.copyOf(options);
        require(!host.isBlank(), "host", host, "a host name or address");
        require(port >= 0 && port <= 65_535, "port", port, "0 to 65535");
        require(
                replicationQuorum >= 0,
                "replication.quorum",
                replicationQuorum,
                "majority, or 1 to the number of voters");
        require(isInRange(heartbeat, Duration.ofMillis(10)), "heartbeat", heartbeat, "10 ms to 30 d");
        require(
                isInRange(electionTimeout, heartbeat.multipliedBy(5)),
                "election.timeout",
                electionTimeout,
                "at least 5 heartbeats (" + describe(heartbeat.multipliedBy(5)) + "), and at most 30 d");
        require(
                electionCatchupMax >= 0 && electionCatchupMax <= MAX_ELECTION_CATCHUP,
                "election.catchup.max",
                electionCatchupMax,
                "0 to 8388608 bytes");
        require(
                replicationLagMax >= MIN_REPLICATION_LAG && replicationLagMax <= MAX_REPLICATION_LAG,
                "replication.lag.max",
                replicationLagMax,
                "65536 to 1099511627776 bytes");
        require(
                snapshotRate == 0 || snapshotRate >= MIN_SNAPSHOT_RATE,
                "snapshot.rate",
                snapshotRate,
                "65536 bytes per second or more, or unlimited (0)");
        require(
                mapsMemoryMax >= MIN_MAPS_MEMORY && mapsMemoryMax <= MAX_MAPS_MEMORY,
                "maps.memory.max",
                mapsMemoryMax,
                "65536 to 1099511627776 bytes");
        require(
                handbackDelay.compareTo(Duration.ofMillis(1)) >= 0 && handbackDelay.compareTo(MAX_HANDBACK_DELAY) <= 0,
                "handback.delay",
                handbackDelay,
                "1 ms to 1 h");
        require(
                isInRange(operationTimeout, Duration.ofMillis(1)),
                "operation.timeout",
                operationTimeout,
                "1 ms to 30 d");
        require(
                isInRange(sessionTimeout, electionTimeout.multipliedBy(10)),
                "session.timeout",
                sessionTimeout,
                "at least 10 election timeouts (" + describe(electionTimeout.multipliedBy(10)) + "), and at most 30 d");
        require(isInRange(upgradeSettle, Duration.ZERO), "upgrade.settle", upgradeSettle, "0 to 30 d");
    }

    /**
     * Returns the nodes that are promoted to voters automatically.
     *
     * @return the node IDs
     */
    public List<NodeId> promote() {
        return membership.promote();
    }

    /**
     * Returns whether a node that has lost its data becomes a voter again automatically.
     *
     * @return the replacement policy
     */
    public Replace replace() {
        return membership.replace();
    }

    /**
     * Returns the time for which lost storage must have been absent before it is replaced automatically.
     *
     * @return the delay
     */
    public Duration replaceAfter() {
        return membership.replaceAfter();
    }

    private static boolean isInRange(Duration time, Duration min) {
        return time.compareTo(min) >= 0 && time.compareTo(MAX_TIME) <= 0;
    }

    private static void require(boolean valid, String key, Object value, String allowed) {
        if (!valid) {
            throw new ConfigurationException(key + " = " + describe(value) + " is not allowed: " + allowed);
        }
    }

    private static String describe(Object value) {
        return value instanceof Duration time ? Printable.duration(time) : value.toString();
    }

    /**
     * Returns a builder initialized with the defaults:
     *
     * <ul>
     *   <li>node {@code node-1} of cluster {@code ngrid}, on 127.0.0.1:7400, with no peers
     *   <li>data directory {@code ngrid-data}, which must exist unless you set it; majority quorum, fsync
     *   <li>heartbeat 100 ms, election timeout 1 s, leadership transfer after 5 s
     *   <li>maximum replication lag 64 MiB, snapshot rate 32 MiB/s
     *   <li>operation timeout 10 s, session timeout 1 h, upgrade settle time 1 h
     * </ul>
     *
     * @return a new builder
     */
    public static Builder builder() {
        return new Builder();
    }

    /** A builder for {@link NGridConfig}. {@link #build} validates the settings. Builders are not thread-safe. */
    public static final class Builder {
        /** A node recognizes this instance, which an equal path from {@link #dataDirectory} is not. */
        private static final Path DEFAULT_DIRECTORY = Path.of("ngrid-data");

        private String cluster = "ngrid";
        private NodeId nodeId = new NodeId("node-1");
        private String host = "127.0.0.1";
        private int port = DEFAULT_PORT;
        private List<PeerAddress> peers = List.of();
        private Path dataDirectory = DEFAULT_DIRECTORY;
        private int replicationQuorum;
        private Durability durability = Durability.FSYNC;
        private Duration heartbeat = Duration.ofMillis(100);
        private Duration electionTimeout = Duration.ofSeconds(1);
        private int electionCatchupMax = 4 << 20;
        private long replicationLagMax = 64 << 20;
        private long snapshotRate = 32 << 20;
        private long mapsMemoryMax = defaultMapsMemory(Runtime.getRuntime().maxMemory());
        private Handback handback = Handback.AUTO;
        private Duration handbackDelay = Duration.ofSeconds(5);
        private Duration operationTimeout = Duration.ofSeconds(10);
        private Duration sessionTimeout = Duration.ofHours(1);
        private Duration upgradeSettle = DEFAULT_UPGRADE_SETTLE;
        private Membership membership = Membership.DEFAULT;
        private @Nullable Path tlsCertificate;
        private @Nullable Path tlsKey;
        private @Nullable Path tlsTrusted;
        private @Nullable Path tlsPasswordFile;
        private TlsVerify tlsVerify = TlsVerify.ADDRESS;
        private List<String> tlsProtocols = List.of();
        private List<String> tlsCiphers = List.of();
        private boolean insecure;
        private final Map<String, String> options = new HashMap<>();

        private Builder() {}

        /**
         * Sets the cluster name.
         *
         * @param value the name; see {@link Names}
         */
        public Builder cluster(String value) {
            cluster = value;
            return this;
        }

        /**
         * Sets the ID of the node.
         *
         * @param value the ID; see {@link NodeId}
         */
        public Builder nodeId(String value) {
            nodeId = new NodeId(value);
            return this;
        }

        /**
         * Sets the address on which the node listens.
         *
         * @param value a host name or IP address
         */
        public Builder host(String value) {
            host = value;
            return this;
        }

        /**
         * Sets the TCP port.
         *
         * @param value 1 to 65535, or 0 for any free port
         */
        public Builder port(int value) {
            port = value;
            return this;
        }

        /**
         * Sets the peers.
         *
         * @param value the peer addresses, each {@code host:port} or {@code id@host:port}
         */
        public Builder peers(String... value) {
            peers = java.util.Arrays.stream(value).map(PeerAddress::parse).toList();
            return this;
        }

        /** Sets the peers. */
        public Builder peers(List<PeerAddress> value) {
            peers = List.copyOf(value);
            return this;
        }

        /**
         * Sets the data directory. Without this call, a node opens {@code ngrid-data} in the working directory, and
         * refuses to start if that does not exist.
         *
         * @param value a directory that no other node uses; created if it does not exist
         */
        public Builder dataDirectory(Path value) {
            dataDirectory = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets the replication quorum W.
         *
         * @param value 1 to the number of voters, or 0 for a majority
         */
        public Builder replicationQuorum(int value) {
            replicationQuorum = value;
            return this;
        }

        /** Sets when a log entry is considered durably stored. */
        public Builder durability(Durability value) {
            durability = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets the heartbeat interval.
         *
         * @param value at least 10 ms
         */
        public Builder heartbeat(Duration value) {
            heartbeat = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets the time without contact after which the leader is considered failed.
         *
         * @param value at least 5 heartbeats
         */
        public Builder electionTimeout(Duration value) {
            electionTimeout = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets the maximum amount of log that a prospective leader fetches from a peer before it campaigns.
         *
         * @param value the limit in bytes, 0 to 8 MiB
         */
        public Builder electionCatchupMax(int value) {
            electionCatchupMax = value;
            return this;
        }

        /**
         * Sets how far a connected node may lag behind the leader before writes wait for it.
         *
         * @param value the limit in log bytes, 64 KiB to 1 TiB; the maximum, {@code 1L << 40}, means unlimited
         */
        public Builder replicationLagMax(long value) {
            replicationLagMax = value;
            return this;
        }

        /**
         * Sets the rate at which the leader sends snapshots, summed over all receivers.
         *
         * @param value bytes per second, at least 64 KiB, or 0 for no limit
         */
        public Builder snapshotRate(long value) {
            snapshotRate = value;
            return this;
        }

        /**
         * Sets the memory limit for all maps of the cluster, counted as the size of their keys and values plus 128
         * bytes per entry. Every node holds all of this data on its heap.
         *
         * <p>Only the leader's setting applies. At the limit, writes that would grow a map fail with
         * {@link StorageFullException}. Reads, removals and updates that do not increase the size of a value still
         * succeed.
         *
         * <p>The default is 128 MiB, or less if the heap is smaller than 384 MiB.
         *
         * @param value the limit in bytes, 64 KiB to 1 TiB
         */
        public Builder mapsMemoryMax(long value) {
            mapsMemoryMax = value;
            return this;
        }

        /**
         * Two thirds of the heap that a node plans for maps and queues together. The rest of that is the least that the
         * queues get, and the reserve of small maps.
         */
        static long defaultMapsMemory(long heapBytes) {
            long planned = Math.max(heapBytes / 4, (heapBytes - (64L << 20)) / 5 * 3);
            long mebibytes = Math.round(planned / 3.0 * 2 / (1 << 20));
            return Math.clamp(mebibytes, 1, 128) << 20;
        }

        /** Sets whether leadership is transferred to a returning node with a higher ID. */
        public Builder handback(Handback value) {
            handback = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets the time for which a node with a higher ID must be caught up and healthy before leadership is
         * transferred to it. The delay doubles with each attempt within ten minutes.
         *
         * @param value 1 ms to 1 h
         */
        public Builder handbackDelay(Duration value) {
            handbackDelay = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets the timeout of operations that have no timeout parameter.
         *
         * @param value at least 1 ms
         */
        public Builder operationTimeout(Duration value) {
            operationTimeout = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets the time after which the leader expires the session of an unreachable node. The cluster then discards
         * its record of that node's operations, and the node opens a new session if it returns.
         *
         * @param value at least 10 election timeouts
         */
        public Builder sessionTimeout(Duration value) {
            sessionTimeout = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets the time for which all nodes must run a newer release before the cluster enables features that older
         * releases do not support. Until then, any node can be downgraded.
         *
         * @param value 0 to 30 days
         */
        public Builder upgradeSettle(Duration value) {
            upgradeSettle = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets the nodes that are promoted to voters automatically once they have joined the cluster and caught up.
         * Only the leader's setting applies.
         *
         * @param value the node IDs; none by default
         */
        public Builder promote(String... value) {
            return promote(java.util.Arrays.stream(value).map(NodeId::new).toList());
        }

        /** Sets the nodes that are promoted to voters automatically; see {@link #promote(String...)}. */
        public Builder promote(List<NodeId> value) {
            membership = new Membership(value, membership.replace(), membership.replaceAfter());
            return this;
        }

        /**
         * Sets whether a node that returns without its data automatically replaces its former self as a voter. Only the
         * leader's setting applies.
         */
        public Builder replace(Replace value) {
            membership = new Membership(membership.promote(), value, membership.replaceAfter());
            return this;
        }

        /**
         * Sets the time for which a node's lost storage must have been absent before it is replaced automatically.
         *
         * @param value 0 to 30 days
         */
        public Builder replaceAfter(Duration value) {
            membership = new Membership(membership.promote(), membership.replace(), value);
            return this;
        }

        /**
         * Enables TLS between nodes and sets this node's certificate.
         *
         * @param value a PEM file, or a PKCS12 file that also contains the private key
         */
        public Builder tlsCertificate(Path value) {
            tlsCertificate = value;
            return this;
        }

        /**
         * Sets the private key of this node's certificate.
         *
         * @param value a PEM or PKCS12 file
         */
        public Builder tlsKey(Path value) {
            tlsKey = value;
            return this;
        }

        /**
         * Sets the certificate authorities that are trusted to issue node certificates.
         *
         * @param value a PEM or PKCS12 file
         */
        public Builder tlsTrusted(Path value) {
            tlsTrusted = value;
            return this;
        }

        /**
         * Sets the file that contains the password of the PKCS12 files.
         *
         * @param value a file whose first line is the password
         */
        public Builder tlsPasswordFile(Path value) {
            tlsPasswordFile = value;
            return this;
        }

        /**
         * Sets the identity against which peer certificates are verified.
         *
         * @param value the address or the node ID
         */
        public Builder tlsVerify(TlsVerify value) {
            tlsVerify = value;
            return this;
        }

        /**
         * Restricts the TLS protocol versions.
         *
         * @param value the JDK names of the allowed versions, or an empty list for the JDK defaults
         */
        public Builder tlsProtocols(List<String> value) {
            tlsProtocols = List.copyOf(value);
            return this;
        }

        /**
         * Restricts the TLS cipher suites.
         *
         * @param value the JDK names of the allowed suites, or an empty list for the JDK defaults
         */
        public Builder tlsCiphers(List<String> value) {
            tlsCiphers = List.copyOf(value);
            return this;
        }

        /**
         * Sets whether plaintext connections are allowed on non-loopback addresses, or alongside TLS while a cluster
         * migrates to TLS.
         *
         * @param value {@code true} to allow them
         */
        public Builder insecure(boolean value) {
            insecure = value;
            return this;
        }

        /**
         * Sets a key of {@code io.ngrid.node.cfg} that has no dedicated builder method, for example
         * {@code option("downtime.max", "7d")}. An unknown key or an invalid value prevents the node from starting.
         *
         * @param key the configuration key
         * @param value the value, in the syntax of the configuration file
         */
        public Builder option(String key, String value) {
            options.put(Objects.requireNonNull(key), Objects.requireNonNull(value));
            return this;
        }

        /**
         * Validates the settings and builds the configuration.
         *
         * @return the configuration
         * @throws ConfigurationException if a setting is invalid; the message names the first one
         */
        public NGridConfig build() {
            return new NGridConfig(
                    cluster,
                    nodeId,
                    host,
                    port,
                    peers,
                    dataDirectory,
                    replicationQuorum,
                    durability,
                    heartbeat,
                    electionTimeout,
                    electionCatchupMax,
                    replicationLagMax,
                    snapshotRate,
                    mapsMemoryMax,
                    handback,
                    handbackDelay,
                    operationTimeout,
                    sessionTimeout,
                    upgradeSettle,
                    membership,
                    new Tls(tlsCertificate, tlsKey, tlsTrusted, tlsPasswordFile, tlsVerify, tlsProtocols, tlsCiphers),
                    insecure,
                    options);
        }
    }
}
