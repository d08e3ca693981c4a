package io.ngrid.node.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridListener;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.api.PeerAddress;
import io.ngrid.api.Printable;
import io.ngrid.node.settings.DataFiles;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Value;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageFactory;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers which node this container has run, in a file outside the data directory. A configuration that is empty or half written is
 * valid, and its defaults would start another cluster that acknowledges writes. So would a single node whose volume is not mounted.
 * Thread-safe.
 *
 * <p>The file has the keys of the identity whose values are not the defaults, and the cluster's ID once the node is a member.
 */
final class RememberedIdentity {
    /** The name of the file, and of the framework property that selects another path. */
    static final String NAME = "ngrid.identity";

    private static final Logger LOG = LoggerFactory.getLogger(RememberedIdentity.class);
    private static final NGridConfig DEFAULTS = NGridConfig.builder().build();
    private static final String CLUSTER = "cluster";
    private static final String NODE = "node.id";
    private static final String DIRECTORY = "data.directory";
    private static final String HOST = "host";
    private static final String PORT = "port";
    private static final String PEERS = "peers";
    private static final String CLUSTER_ID = "cluster.id";

    /** A value that ends inside a variable or inside quotes. */
    private static final Pattern UNFINISHED = Pattern.compile(".*\\$([{\\[].*)?|[\"'][^\"']*");

    private final Path file;
    private final Path defaultDirectory;
    private final Predicate<Path> isTemporary;
    private final StorageFactory storage;

    /** @param isTemporary selects the data directories that {@code bin/karaf clean} deletes */
    RememberedIdentity(Path file, Path defaultDirectory, Predicate<Path> isTemporary, StorageFactory storage) {
        this.isTemporary = isTemporary;
        this.file = file;
        this.defaultDirectory = defaultDirectory.toAbsolutePath().normalize();
        this.storage = storage;
    }

    /** The file must survive an upgrade and, if possible, {@code bin/karaf clean}. So it is not in the data area of this bundle. */
    static RememberedIdentity of(BundleContext context, StorageFactory storage) {
        KarafPaths karaf = KarafPaths.from(System::getProperty);
        String configured = context.getProperty(NAME);
        Path file = configured != null ? Path.of(configured).toAbsolutePath() : defaultFile(context, karaf);
        return new RememberedIdentity(
                file,
                DataDirectory.byDefault(karaf),
                directory -> karaf != null && karaf.isTemporary(directory),
                storage);
    }

    private static Path defaultFile(BundleContext context, @Nullable KarafPaths karaf) {
        if (karaf == null) {
            return context.getBundle(0).getDataFile(NAME).toPath();
        }
        return (Files.isWritable(karaf.base()) ? karaf.base() : karaf.data()).resolve(NAME);
    }

    /**
     * Checks settings before a node starts with them.
     *
     * @throws ConfigurationException if they have lost a key of the identity, if the data of a single node has vanished, or if a new node
     *     would put its data where {@code bin/karaf clean} deletes it
     */
    void check(ConfigFile source, NGridConfig config) {
        check(source, config, isAlone(config));
    }

    /** @param needsData whether the node has no peer from which it could get the data of its cluster */
    synchronized void check(ConfigFile source, NGridConfig config, boolean needsData) {
        Properties known;
        List<String> lost;
        try {
            known = read();
            lost = lostKeys(known, source, config);
        } catch (IOException | StorageException | IllegalArgumentException e) {
            throw new ConfigurationException(
                    source.source() + ": cannot compare " + config.dataDirectory() + " with the identity in " + file
                            + ": " + e
                            + ". Check that both can be read. If that file is damaged, check the configuration and delete the file",
                    e);
        }
        if (!lost.isEmpty()) {
            throw new ConfigurationException(source.source()
                    + " could start another cluster or leave this one, because it has lost "
                    + lost.stream()
                            .map(key -> key + " = " + known.getProperty(key, defaultDirectory.toString()))
                            .collect(Collectors.joining(" and "))
                    + ". Restore those lines, or delete " + file + " to apply it on purpose");
        }
        checkData(known, config, needsData);
    }

    /** Only reads the directory, so that the refusal repeats until the volume is mounted there. */
    private void checkData(Properties known, NGridConfig config, boolean needsData) {
        Path directory = config.dataDirectory();
        if (isTemporary.test(directory) && !DataFiles.holdsData(directory)) {
            throw new ConfigurationException("data.directory = " + directory
                    + " is not allowed, because bin/karaf clean deletes it, and it holds no data now. Choose a directory"
                    + " outside ${karaf.data}, such as ${karaf.base}/ngrid");
        }
        boolean damaged = known.isEmpty() && Files.exists(file);
        if (DataFiles.holdsData(directory) || !needsData) {
            if (damaged) {
                LOG.warn(
                        "{} is empty or damaged, so the configuration was not compared with the node's identity", file);
            }
            return;
        }
        if (!damaged && !known.containsKey(CLUSTER_ID)) {
            return;
        }
        String previous = damaged ? "an unknown cluster" : "cluster " + known.getProperty(CLUSTER_ID);
        if (isMoved(known, config)) {
            LOG.warn(
                    "{} holds no data, so the node starts a new cluster in place of {}. If its disk is not mounted, stop the node now",
                    Printable.of(directory),
                    previous);
            return;
        }
        throw new ConfigurationException("data.directory = " + directory + " holds no data, but "
                + (damaged ? file + ", which should name its cluster, is empty or damaged" : "it held " + previous)
                + ". Mount its volume, or restore a backup there with bin/ngrid-restore. To start an empty cluster on purpose, delete "
                + file);
    }

    private Path previousDirectory(Properties known) {
        return Path.of(known.getProperty(DIRECTORY, defaultDirectory.toString()));
    }

    private boolean isMoved(Properties known, NGridConfig config) {
        return !known.isEmpty()
                && !config.dataDirectory()
                        .toAbsolutePath()
                        .normalize()
                        .equals(previousDirectory(known).normalize());
    }

    boolean exists() {
        return Files.exists(file);
    }

    /** Whether the node has been in its current cluster together with peers. */
    synchronized boolean hasPeers() throws IOException {
        return read().containsKey(PEERS);
    }

    private List<String> lostKeys(Properties known, ConfigFile source, NGridConfig config) throws IOException {
        List<String> lost = new ArrayList<>();
        boolean hasPeers = known.containsKey(PEERS);
        (hasPeers ? Stream.of(CLUSTER, NODE, HOST, PORT) : Stream.of(CLUSTER, NODE))
                .filter(key -> known.containsKey(key) && isOmitted(source, key))
                .forEach(lost::add);
        Path directory = config.dataDirectory().toAbsolutePath();
        Path before = previousDirectory(known);
        boolean moved = isMoved(known, config);
        boolean alone = hasPeers && isAlone(config);
        if (!moved && !alone) {
            return lost;
        }
        String stored = storedCluster(config);
        if (stored.equals(known.getProperty(CLUSTER_ID))) {
            return lost; // the data determines the members
        }
        boolean cut = before.toString().startsWith(directory.toString())
                || UNFINISHED.matcher(source.delivered(DIRECTORY)).matches();
        // The shipped file names the default directory, and Karaf writes that file again if it is missing.
        boolean shipped = directory(config).isEmpty() && stored.isEmpty();
        if (moved && (isOmitted(source, DIRECTORY) || cut || shipped)) {
            lost.add(DIRECTORY);
        }
        // Another cluster in the same directory is the result of a restore or a forced recovery.
        if (alone && (moved || stored.isEmpty())) {
            lost.add(PEERS);
        }
        return lost;
    }

    private static boolean isOmitted(ConfigFile source, String key) {
        return source.read(key, Value.TEXT) == null;
    }

    static boolean isAlone(NGridConfig config) {
        List<PeerAddress> peers = config.peers();
        return peers.isEmpty()
                || (peers.size() == 1
                        && peers.getFirst().port() == config.port()
                        && isSameHost(peers.getFirst().host(), config.host()));
    }

    private static boolean isSameHost(String one, String other) {
        try {
            return one.equals(other)
                    || !Collections.disjoint(
                            List.of(InetAddress.getAllByName(one)), List.of(InetAddress.getAllByName(other)));
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Empty for the default, so that the container can be moved or copied. */
    private String directory(NGridConfig config) {
        Path directory = config.dataDirectory().toAbsolutePath();
        return directory.normalize().equals(defaultDirectory) ? "" : directory.toString();
    }

    /** The ID of the cluster in the data directory, or an empty string. */
    private String storedCluster(NGridConfig config) throws IOException {
        return storage.identity(config.dataDirectory())
                .map(Identity::cluster)
                .map(ClusterId::toString)
                .orElse("");
    }

    /** Remembers a node that has started, and again whenever it has joined a cluster. */
    void follow(NGridConfig config, NGridNode node) {
        AtomicReference<String> last = new AtomicReference<>();
        NGridListener listener = changed -> {
            synchronized (this) {
                String cluster = ((NodeAdmin) node).status().clusterId();
                if (node.state() != NodeState.CLOSED && !cluster.equals(last.getAndSet(cluster))) {
                    remember(config, cluster);
                }
            }
        };
        node.addListener(listener);
        listener.changed(node);
    }

    private void remember(NGridConfig config, String cluster) {
        try {
            Properties known = read();
            Properties next = new Properties();
            if (cluster.isEmpty() || cluster.equals(known.getProperty(CLUSTER_ID))) {
                // A member with a new disk, or without its line of peers, still belongs to its cluster.
                next.putAll(known);
            }
            next.setProperty(CLUSTER, config.cluster().equals(DEFAULTS.cluster()) ? "" : config.cluster());
            next.setProperty(
                    NODE,
                    config.nodeId().equals(DEFAULTS.nodeId())
                            ? ""
                            : config.nodeId().value());
            next.setProperty(HOST, config.host().equals(DEFAULTS.host()) ? "" : config.host());
            next.setProperty(PORT, config.port() == DEFAULTS.port() ? "" : String.valueOf(config.port()));
            next.setProperty(DIRECTORY, directory(config));
            if (!cluster.isEmpty()) {
                next.setProperty(CLUSTER_ID, cluster);
                if (!isAlone(config)) {
                    next.setProperty(
                            PEERS,
                            config.peers().stream().map(PeerAddress::toString).collect(Collectors.joining(", ")));
                }
            } else if (!directory(config).equals(known.getProperty(DIRECTORY, "")) && !known.containsKey(PEERS)) {
                next.remove(CLUSTER_ID); // the node has left the cluster of one in its previous directory
            }
            next.values().removeIf(""::equals);
            if (next.isEmpty()) {
                Files.deleteIfExists(file); // a file without keys counts as damaged
            } else if (!next.equals(known)) {
                write(next);
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn(
                    "cannot write {}, so an incomplete configuration could start another cluster: {}",
                    file,
                    e.toString());
        }
    }

    /** Returns no keys if the file is missing, or if it has only foreign text, such as the zeros that a crash can leave. */
    private Properties read() throws IOException {
        Properties known = new Properties();
        try (Reader in = Files.newBufferedReader(file)) {
            known.load(in);
        } catch (NoSuchFileException e) {
            // This is the first start, or the operator has deleted it.
        }
        if (Stream.of(CLUSTER, NODE, DIRECTORY, HOST, PORT, PEERS, CLUSTER_ID).noneMatch(known::containsKey)) {
            known.clear();
        }
        return known;
    }

    private void write(Properties identity) throws IOException {
        StringWriter text = new StringWriter();
        identity.store(
                text, "The NGrid node that this container last ran. Delete this file only to start another cluster.");
        Path next = Files.writeString(
                file.resolveSibling(file.getFileName() + ".next"),
                text.toString(),
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
