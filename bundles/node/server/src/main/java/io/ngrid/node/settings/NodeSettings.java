package io.ngrid.node.settings;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Durability;
import io.ngrid.api.Handback;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridConfig.Builder;
import io.ngrid.api.Names;
import io.ngrid.api.NodeId;
import io.ngrid.api.PeerAddress;
import io.ngrid.api.Printable;
import io.ngrid.api.Replace;
import io.ngrid.api.TlsVerify;
import io.ngrid.node.schedule.CronFields;
import io.ngrid.node.schedule.Occurrences;
import io.ngrid.spi.replication.ReplicationOptions;
import io.ngrid.spi.settings.ConfigKey;
import io.ngrid.spi.settings.ConfigKey.Section;
import io.ngrid.spi.settings.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Declares every setting of a node. After a change, run {@code itests/bin/generate}.
 *
 * <p>A new setting is a {@link NodeOption}, and the table is not in {@code spi.settings}, because a change to {@link NGridConfig} or to
 * that package restarts every application at an upgrade.
 */
public final class NodeSettings {
    /** The key of the data directory, whose default depends on the container. */
    public static final String DATA_DIRECTORY = "data.directory";

    /** The value of {@code replication.lag.max = unlimited}. It is the largest that {@link NGridConfig} accepts. */
    public static final long UNLIMITED_LAG = ReplicationOptions.UNLIMITED_LAG_BYTES;

    private static final NGridConfig DEFAULTS = NGridConfig.builder().build();
    private static final Map<String, NodeOption<?>> OPTIONS = new TreeMap<>();

    private static final Value<String> CLUSTER =
            Value.text(alphabet(Names.MAX_NAME)).map(name -> Names.check("cluster", name));
    private static final Value<String> NODE_ID =
            Value.text(alphabet(Names.MAX_NODE_ID)).map(id -> new NodeId(id).value());
    private static final Value<Integer> QUORUM =
            Value.wordOr("majority", 0L, Value.number(1, Integer.MAX_VALUE)).map(Math::toIntExact);
    private static final Value<Duration> DOWNTIME = Value.DURATION.with(
            "0 to 3650d, as " + Value.DURATION.allowed(),
            Value.duration("0", "3650d").reader());
    private static final Value<Long> BYTES = Value.size(65_536, 1L << 40);
    private static final Value<Long> LAG = Value.wordOr("unlimited", UNLIMITED_LAG, BYTES);
    private static final Value<Long> RATE = Value.wordOr("unlimited", 0L, Value.rate(65_536));
    private static final Value<List<PeerAddress>> PEERS = Value.list(
                    "host:port or id@host:port, separated by commas", ",;\\s")
            .map(NodeSettings::peers);

    private static final Value<List<NodeId>> NODES = Value.list("node IDs, separated by commas", ",;\\s")
            .map(items -> items.stream().map(NodeId::new).toList());

    /** The longest downtime that counts as log time [T4]. */
    public static final NodeOption<Duration> DOWNTIME_MAX = option("downtime.max", DOWNTIME, "");

    /** The time between two background checks of the node's files; zero turns them off [D8]. */
    public static final NodeOption<Duration> STORAGE_CHECK_INTERVAL =
            option("storage.check.interval", Value.wordOr("off", Duration.ZERO, Value.duration("1s", "365d")), "7d");

    /** How long a node that is not a voter may be absent before this node forgets it [M5]. */
    public static final NodeOption<Duration> FORGET_AFTER = option("forget.after", Value.duration("1s", "365d"), "1h");

    /** This node's limit on the element state of queues [Q33]. */
    public static final NodeOption<Long> QUEUES_MEMORY_MAX = option("queues.memory.max", BYTES, "");

    /** When this node's asynchronous calls block [R7]. */
    public static final NodeOption<Backpressure> BACKPRESSURE =
            option("backpressure", Value.oneOf(Backpressure.class), "adaptive");

    /** When this node takes a backup; unset if it takes none. */
    public static final NodeOption<CronFields> BACKUP_CRON = option("backup.cron", CronFields.VALUE, "");

    /** The time zone of {@link #BACKUP_CRON}. */
    public static final NodeOption<ZoneId> BACKUP_ZONE = option("backup.zone", Occurrences.ZONE, "UTC");

    /** The parent of the scheduled backups. */
    public static final NodeOption<Path> BACKUP_DIRECTORY = option("backup.directory", Value.PATH, "");

    /** How many scheduled backups remain in that directory. */
    public static final NodeOption<Long> BACKUP_KEEP = option("backup.keep", Value.number(1, 1_000), "7");

    /** All keys, in the order of the manual and of the shipped file. */
    public static final List<Section<Builder>> SECTIONS = List.of(
            new Section<>(
                    "Identity and addresses",
                    ConfigKey.of("cluster", CLUSTER, Builder::cluster)
                            .byDefault(DEFAULTS.cluster())
                            .within("name")
                            .described(
                                    "The name of the cluster. Nodes with different cluster names reject each other."),
                    ConfigKey.of("node.id", NODE_ID, Builder::nodeId)
                            .byDefault(DEFAULTS.nodeId().value())
                            .within("name, up to 64 characters")
                            .described("The unique ID of the node, which is fixed once it holds data. The highest ID"
                                    + " is the preferred leader; `node-10` is higher than `node-9`."),
                    ConfigKey.of("host", Value.text("a host name or address"), Builder::host)
                            .byDefault(DEFAULTS.host())
                            .within("local name or address")
                            .described("The address that the node listens on and advertises. Beyond loopback it"
                                    + " requires TLS or `insecure`."),
                    ConfigKey.of("port", Value.number(0, 65_535).map(Math::toIntExact), Builder::port)
                            .byDefault(DEFAULTS.port())
                            .within("0 to 65535")
                            .described("TCP port; 0 picks a free one."),
                    ConfigKey.<Builder, List<PeerAddress>>of("peers", PEERS, Builder::peers)
                            .within("comma-separated `[id@]host:port`")
                            .described(
                                    "[All nodes](../operate/install.md#start-a-cluster), optionally including this one. The"
                                            + " cluster forms once, when all of them run with the same list. Empty: a"
                                            + " single-node cluster."),
                    ConfigKey.of("insecure", Value.FLAG, Builder::insecure)
                            .byDefault(DEFAULTS.insecure())
                            .described("Allows unencrypted, unauthenticated connections. Use it only on a trusted"
                                    + " network, or together with TLS while a running cluster migrates to TLS.")),
            new Section<>(
                    "TLS",
                    ConfigKey.of("tls.certificate", Value.PATH, Builder::tlsCertificate)
                            .within("PEM or PKCS12 file")
                            .described("The node's certificate and intermediates. It enables [TLS](../operate/tls.md)."
                                    + " `ngrid:tls-init DIR` creates the files, and the node reloads them when they"
                                    + " change."),
                    ConfigKey.of("tls.key", Value.PATH, Builder::tlsKey)
                            .within("PEM or PKCS12 file")
                            .described("The private key, if not in `tls.certificate`."),
                    ConfigKey.of("tls.trusted", Value.PATH, Builder::tlsTrusted)
                            .within("PEM or PKCS12 file")
                            .described("Trusted CAs. Required for TLS."),
                    ConfigKey.of("tls.password.file", Value.PATH, Builder::tlsPasswordFile)
                            .within("file")
                            .described("A file whose first line is the PKCS12 password."),
                    ConfigKey.of("tls.verify", Value.oneOf(TlsVerify.class), Builder::tlsVerify)
                            .byDefault(DEFAULTS.tls().verify())
                            .described("What a peer's certificate must name: its address, or its ID as the common"
                                    + " name."),
                    ConfigKey.of("tls.protocols", Value.JDK_NAMES, Builder::tlsProtocols)
                            .within("JDK names")
                            .described("Allowed TLS versions. Empty: the JDK's defaults."),
                    ConfigKey.of("tls.ciphers", Value.JDK_NAMES, Builder::tlsCiphers)
                            .within("JDK names")
                            .described("Allowed cipher suites. Empty: the JDK's defaults.")),
            new Section<>(
                    "Data and durability",
                    ConfigKey.<Builder>readSeparately(DATA_DIRECTORY)
                            .byDefault("${karaf.base}/ngrid")
                            .within("path")
                            .described(
                                    "The node's [data](../operate/sizing.md#the-data-directory), never shared with another node. A new node"
                                            + " refuses a directory below `${karaf.data}`, which `bin/karaf clean` deletes."),
                    ConfigKey.of("replication.quorum", QUORUM, Builder::replicationQuorum)
                            .byDefault("majority")
                            .within("`majority`, 1 to N")
                            .described("The [number of disks](#quorums) that must hold a write. Must match on all"
                                    + " nodes when the cluster forms or a single voter gets its first peers. Later,"
                                    + " use `ngrid:quorum-set`."),
                    ConfigKey.of("durability", Value.oneOf(Durability.class), Builder::durability)
                            .byDefault(DEFAULTS.durability())
                            .described("Whether an entry counts as stored after an fsync, or once the operating system"
                                    + " has it. `os` survives process crashes, but a power failure of even one node"
                                    + " can lose acknowledged writes."),
                    ConfigKey.of("maps.memory.max", BYTES, Builder::mapsMemoryMax)
                            .within("64K to 1T")
                            .described("Heap for all maps: keys, values and 128 bytes per entry. Beyond it, only"
                                    + " [small maps](../java/maps.md#memory) can grow, and other growth throws"
                                    + " `StorageFullException`. The leader's value applies. Empty: 128M, or"
                                    + " [less](../operate/sizing.md#small-heaps) with a heap below 384M."),
                    QUEUES_MEMORY_MAX
                            .configKey()
                            .within("64K to 1T")
                            .described("The [memory budget](../operate/sizing.md#queues) for the dead"
                                    + " letters, the delayed, blocked and in-flight elements, and the deduplication"
                                    + " keys of all queues. The lowest value of the connected voters applies. Empty:"
                                    + " about half of the heap."),
                    STORAGE_CHECK_INTERVAL
                            .configKey()
                            .within("`1s` to `365d`, or `off`")
                            .described(
                                    "How often the node [reads all its files](../operate/damage.md#the-background-check) in the"
                                            + " background, to find damage while its peers can still repair it."),
                    DOWNTIME_MAX
                            .configKey()
                            .within("`0` to `3650d`")
                            .described("Longest [cluster outage](../operate/restart.md#downtime-and-clocks) that counts"
                                    + " towards delays and TTLs. A longer one is not counted at all. The new leader's"
                                    + " value applies. Empty: `30d`.")),
            new Section<>(
                    "Scheduled backups",
                    BACKUP_CRON
                            .configKeyOfFields()
                            .within("the five fields of Unix cron, or a macro")
                            .described(
                                    "When the node [takes a backup](../operate/scheduled-backups.md), as in `30 2 * * *`."
                                            + " Empty: never."),
                    BACKUP_ZONE
                            .configKey()
                            .within("time zone")
                            .described("The time zone of `backup.cron`, such as `Europe/Berlin`."),
                    BACKUP_DIRECTORY
                            .configKey()
                            .within("path")
                            .described("An existing directory for those backups, preferably on another disk. Nodes may"
                                    + " share it. Required with `backup.cron`."),
                    BACKUP_KEEP
                            .configKey()
                            .within("1 to 1000")
                            .described("How many scheduled backups of this cluster remain in that directory.")),
            new Section<>(
                    "Leadership and timeouts",
                    ConfigKey.of("heartbeat", Value.DURATION, Builder::heartbeat)
                            .byDefault(DEFAULTS.heartbeat())
                            .within("at least `10ms`")
                            .described("Heartbeat interval."),
                    ConfigKey.of("election.timeout", Value.DURATION, Builder::electionTimeout)
                            .byDefault(DEFAULTS.electionTimeout())
                            .within("at least 5 heartbeats")
                            .described("How long a follower waits for the leader before an election."),
                    ConfigKey.of(
                                    "election.catchup.max",
                                    Value.size(0, 8 << 20).map(Math::toIntExact),
                                    Builder::electionCatchupMax)
                            .byDefault(DEFAULTS.electionCatchupMax())
                            .within("0 to 8M")
                            .described("Log bytes a candidate may fetch before an election. A node that lags further"
                                    + " yields to the next."),
                    ConfigKey.of("handback", Value.oneOf(Handback.class), Builder::handback)
                            .byDefault(DEFAULTS.handback())
                            .described("Whether leadership is transferred to a returning node with a higher ID. Calls"
                                    + " pause briefly, and none fails."),
                    ConfigKey.of("handback.delay", Value.DURATION, Builder::handbackDelay)
                            .byDefault(DEFAULTS.handbackDelay())
                            .within("`1ms` to `1h`")
                            .described("How long a returning node must be healthy and caught up before that transfer."
                                    + " The delay doubles with each attempt within ten minutes."),
                    ConfigKey.of("operation.timeout", Value.DURATION, Builder::operationTimeout)
                            .byDefault(DEFAULTS.operationTimeout())
                            .within("at least `1ms`")
                            .described(
                                    "The default [call timeout](../java/errors.md#timeouts-and-interrupts). A call with an"
                                            + " explicit timeout may take this much longer if the cluster does not respond."),
                    ConfigKey.of("session.timeout", Value.DURATION, Builder::sessionTimeout)
                            .byDefault(DEFAULTS.sessionTimeout())
                            .within("at least 10 election timeouts")
                            .described("How long the cluster keeps a disconnected node's session, the record that"
                                    + " deduplicates its retries. Its pending calls then fail with"
                                    + " `SessionExpiredException`.")),
            new Section<>(
                    "Flow control",
                    BACKPRESSURE
                            .configKey()
                            .described("When this node's asynchronous calls block. With `fixed`, they block only at"
                                    + " 65,536 pending calls or 64 MiB, so an overload can make them time out. With"
                                    + " `adaptive`, they also block once calls wait for a twentieth of"
                                    + " `operation.timeout` before they are sent."),
                    ConfigKey.of("replication.lag.max", LAG, Builder::replicationLagMax)
                            .byDefault(DEFAULTS.replicationLagMax())
                            .within("64K to 1T, or `unlimited`")
                            .described("Follower lag, in log bytes, at which writes are throttled. Stalled or"
                                    + " disconnected followers are ignored. With `unlimited`, which equals `1T`, writes"
                                    + " [do not wait for a slow voter](../operate/two-servers.md#a-slow-link) that the quorum"
                                    + " does not need. Use the same value on all nodes."),
                    ConfigKey.of("snapshot.rate", RATE, Builder::snapshotRate)
                            .byDefault(DEFAULTS.snapshotRate())
                            .within("at least 64K, or `unlimited`")
                            .described("Bytes per second for all outgoing snapshots, and for a backup.")),
            new Section<>(
                    "Membership and upgrades",
                    ConfigKey.<Builder, List<NodeId>>of("promote", NODES, Builder::promote)
                            .within("comma-separated node IDs")
                            .described("Learners that become voters automatically once they have caught up. Other"
                                    + " nodes remain learners, except for the first peers of a single voter. The"
                                    + " leader's value applies."),
                    ConfigKey.of("replace", Value.oneOf(Replace.class), Builder::replace)
                            .byDefault(DEFAULTS.replace())
                            .described("Whether a voter that lost its data is [promoted"
                                    + " again](../operate/replace-disk.md) automatically, or only by"
                                    + " `ngrid:node-promote`. The leader's value applies."),
                    ConfigKey.of("replace.after", Value.DURATION, Builder::replaceAfter)
                            .byDefault(DEFAULTS.replaceAfter())
                            .within("`0s` to `30d`")
                            .described("How long the old disk of such a voter must have been absent before an"
                                    + " automatic promotion. The leader's value applies."),
                    FORGET_AFTER
                            .configKey()
                            .described(
                                    "How long a [learner](../operate/membership.md#remove-a-node) must have been absent before"
                                            + " this node stops listing it. It may still return with its data."),
                    ConfigKey.of("upgrade.settle", Value.DURATION, Builder::upgradeSettle)
                            .byDefault(DEFAULTS.upgradeSettle())
                            .within("`0s` to `30d`")
                            .described(
                                    "How long all voters and connected learners must run a new version before the [feature level"
                                            + " rises](../operate/upgrading.md#raise-the-feature-level). Until then, each node can be"
                                            + " rolled back. The leader's value applies.")));

    private NodeSettings() {}

    /** Returns whether a voter may lag without throttling writes [R7]. */
    public static boolean isLagUnlimited(NGridConfig config) {
        return config.replicationLagMax() == UNLIMITED_LAG;
    }

    /** Returns the limit on the leader's unflushed entries. They occupy memory, so there is one even if voters may lag freely [R7]. */
    public static long maxUnflushedBytes(NGridConfig config) {
        return (isLagUnlimited(config) ? DEFAULTS : config).replicationLagMax();
    }

    /** Returns the keys of all sections. */
    public static Stream<ConfigKey<Builder>> keys() {
        return SECTIONS.stream().flatMap(section -> section.keys().stream());
    }

    /** Returns the keys of {@link NGridConfig#options}. */
    public static List<String> optionKeys() {
        return List.copyOf(OPTIONS.keySet());
    }

    /** Throws a {@link ConfigurationException} if an option is unknown, missing or invalid. */
    public static void checkOptions(NGridConfig config) {
        for (String key : config.options().keySet()) {
            if (!OPTIONS.containsKey(key)) {
                throw new ConfigurationException(
                        "option " + Printable.of(key) + " is unknown; allowed: " + String.join(", ", optionKeys()));
            }
        }
        OPTIONS.values().forEach(option -> option.in(config));
        if (BACKUP_CRON.in(config) != null && BACKUP_DIRECTORY.in(config) == null) {
            throw new ConfigurationException(BACKUP_CRON.key() + " is set, but " + BACKUP_DIRECTORY.key()
                    + " is missing: name an existing directory for the backups");
        }
    }

    private static <T> NodeOption<T> option(String key, Value<T> parser, String defaultValue) {
        NodeOption<T> option = new NodeOption<>(key, parser, defaultValue);
        OPTIONS.put(key, option);
        return option;
    }

    private static String alphabet(int length) {
        return "1 to " + length + " characters from A-Z a-z 0-9 . _ -";
    }

    private static List<PeerAddress> peers(List<String> items) {
        List<PeerAddress> peers = items.stream().map(PeerAddress::parse).toList();
        Map<NodeId, PeerAddress> byId = new HashMap<>();
        for (PeerAddress peer : peers) {
            PeerAddress duplicate = peer.id() == null ? null : byId.put(peer.id(), peer);
            if (duplicate != null) {
                throw new ConfigurationException(
                        "node ID " + peer.id() + " occurs twice, as " + duplicate + " and " + peer);
            }
        }
        return peers;
    }
}
