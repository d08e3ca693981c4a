package io.ngrid.node.osgi;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;

/** Metatype definitions and defaults for the keys of io.ngrid.node.cfg, which {@link NodeSettings} parses. */
@ObjectClassDefinition(
        id = "io.ngrid.node",
        name = "NGrid node",
        description =
                "The NGrid node of this container. Durations require a unit, as in 100ms, 10s, 5m, 1h or 7d, and are limited to 30d.")
@interface NodeKeys {
    @AttributeDefinition(description = "Name of the cluster. Nodes with different cluster names reject each other.")
    String cluster() default "ngrid";

    @AttributeDefinition(
            name = "node.id",
            description =
                    "ID of the node, unique within its cluster. The eligible node with the highest ID becomes the leader."
                            + " The ID is stored with the data and cannot be changed.")
    String node_id() default "node-1";

    @AttributeDefinition(description = "Address on which the node listens and which it advertises to its peers.")
    String host() default "127.0.0.1";

    @AttributeDefinition(description = "TCP port, 1 to 65535, or 0 for any free port.")
    String port() default "7400";

    @AttributeDefinition(
            required = false,
            description =
                    "All nodes of the cluster, separated by commas: host:port or id@host:port. The list may include"
                            + " this node. Empty: a single-node cluster.")
    String peers() default "";

    @AttributeDefinition(
            name = "data.directory",
            required = false,
            description =
                    "Directory for the node's durable state; must not be shared. Empty: ngrid in Karaf's base directory,"
                            + " or in its data directory if the data is already there.")
    String data_directory() default "";

    @AttributeDefinition(
            name = "replication.quorum",
            description =
                    "Number of nodes that must store a write before it is acknowledged: majority, or 1 to the number of voters."
                            + " Used only when the cluster forms.")
    String replication_quorum() default "majority";

    @AttributeDefinition(
            description = "When a log entry is considered durable: after an fsync, or once it is written to the"
                    + " operating system (weaker).",
            options = {@Option("fsync"), @Option("os")})
    String durability() default "fsync";

    @AttributeDefinition(description = "Heartbeat interval.")
    String heartbeat() default "100ms";

    @AttributeDefinition(
            name = "election.timeout",
            description = "Time without contact after which the leader is considered failed; at least 5 heartbeats.")
    String election_timeout() default "1s";

    @AttributeDefinition(
            name = "election.catchup.max",
            description =
                    "Maximum log bytes that a prospective leader fetches from a peer before it campaigns: 0 to 8388608.")
    String election_catchup_max() default "4194304";

    @AttributeDefinition(
            name = "replication.lag.max",
            description = "Log bytes by which a connected node may lag behind the leader before writes wait for it:"
                    + " 65536 to 1099511627776.")
    String replication_lag_max() default "67108864";

    @AttributeDefinition(
            name = "snapshot.rate",
            description = "Total rate at which the leader sends snapshots, in bytes per second: at least 65536,"
                    + " or unlimited.")
    String snapshot_rate() default "33554432";

    @AttributeDefinition(
            name = "maps.memory.max",
            description = "Memory limit for all maps on each node, counted as key and value bytes plus 128 per"
                    + " entry: 65536 to 1099511627776. At the limit, only small maps can still grow.")
    String maps_memory_max() default "134217728";

    @AttributeDefinition(
            name = "queues.memory.max",
            required = false,
            description =
                    "Memory limit for dead letters, delayed, blocked and in-flight elements and deduplication keys:"
                            + " 65536 to 1099511627776. Empty: derived from the heap. The lowest limit of the connected nodes applies.")
    String queues_memory_max() default "";

    @AttributeDefinition(
            description = "Whether leadership is transferred to a returning node with a higher ID.",
            options = {@Option("auto"), @Option("off")})
    String handback() default "auto";

    @AttributeDefinition(
            name = "handback.delay",
            description =
                    "Time for which that node must be caught up and healthy before the transfer; doubles with each"
                            + " attempt within ten minutes. 1ms to 1h.")
    String handback_delay() default "5s";

    @AttributeDefinition(
            name = "operation.timeout",
            description = "Timeout of operations that have no timeout parameter.")
    String operation_timeout() default "10s";

    @AttributeDefinition(
            name = "session.timeout",
            description =
                    "Time after which the leader expires the session of an unreachable node and discards the record of"
                            + " its operations; at least 10 election timeouts.")
    String session_timeout() default "1h";

    @AttributeDefinition(
            name = "downtime.max",
            required = false,
            description = "Maximum downtime of the whole cluster that counts towards delays and TTLs: 0 to 3650d."
                    + " Empty: 30d, or 0 if the cluster was formed below feature level 6. The leader's value applies.")
    String downtime_max() default "";

    @AttributeDefinition(
            name = "upgrade.settle",
            description = "Time for which all nodes must run a newer release before the cluster enables its features."
                    + " Until then, any node can be downgraded. 0s to 30d.")
    String upgrade_settle() default "1h";

    @AttributeDefinition(
            required = false,
            description =
                    "IDs of the nodes to promote to voters automatically once they have joined and caught up, separated by"
                            + " commas. The leader's value applies.")
    String promote() default "";

    @AttributeDefinition(
            description =
                    "Whether a node that returns without its data becomes a voter again automatically or only at an"
                            + " operator's request. The leader's value applies.",
            options = {@Option("auto"), @Option("ask")})
    String replace() default "auto";

    @AttributeDefinition(
            name = "replace.after",
            description =
                    "Time for which lost storage must have been absent before it is replaced automatically. 0s to 30d.")
    String replace_after() default "5m";

    @AttributeDefinition(
            name = "tls.certificate",
            required = false,
            description =
                    "This node's certificate: a PEM file, or a PKCS12 file that also contains the key. Empty: no TLS.")
    String tls_certificate() default "";

    @AttributeDefinition(
            name = "tls.key",
            required = false,
            description =
                    "The certificate's private key: a PEM or PKCS12 file. Empty: the key is in the certificate file.")
    String tls_key() default "";

    @AttributeDefinition(
            name = "tls.trusted",
            required = false,
            description = "Trusted CA certificates: a PEM or PKCS12 file.")
    String tls_trusted() default "";

    @AttributeDefinition(
            name = "tls.password.file",
            required = false,
            description = "File whose first line is the password of the PKCS12 files.")
    String tls_password_file() default "";

    @AttributeDefinition(
            name = "tls.verify",
            description = "Identity against which peer certificates are verified: the node's address or its ID.",
            options = {@Option("address"), @Option("node-id")})
    String tls_verify() default "address";

    @AttributeDefinition(
            name = "tls.protocols",
            required = false,
            description = "Allowed TLS versions, separated by commas. Empty: the JDK defaults.")
    String tls_protocols() default "";

    @AttributeDefinition(
            name = "tls.ciphers",
            required = false,
            description = "Allowed cipher suites, separated by commas. Empty: the JDK defaults.")
    String tls_ciphers() default "";

    @AttributeDefinition(
            description =
                    "Allows plaintext connections on non-loopback addresses (use only on a trusted network), or alongside"
                            + " TLS while a cluster migrates to TLS.")
    String insecure() default "false";
}
