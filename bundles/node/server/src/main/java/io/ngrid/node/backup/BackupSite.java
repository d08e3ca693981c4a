package io.ngrid.node.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.Printable;
import io.ngrid.node.loop.peer.PeerTracker;
import io.ngrid.spi.view.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where the node ran that took a scheduled backup. A copy of a cluster has the cluster ID and the storage IDs of the original, so only its
 * addresses and directories tell their backups apart.
 */
record BackupSite(String node, String address, String dataDirectory) {
    private static final String FILE = "SITE";

    static BackupSite of(NGridConfig config) {
        return new BackupSite(
                config.nodeId().value(),
                PeerTracker.address(config.host(), config.port()),
                Printable.of(config.dataDirectory().toAbsolutePath().normalize()));
    }

    /** Whether a backup was taken by this node, or by one of its peers. One that records no site counts, or it would stay forever. */
    boolean owns(Path backup, List<NodeStatus.PeerView> peers) {
        BackupSite site;
        try {
            site = read(backup);
        } catch (IOException e) {
            return false; // an unreadable file is no reason to delete a backup
        }
        return site == null
                || site.equals(this)
                || peers.stream()
                        .anyMatch(peer -> peer.node().value().equals(site.node)
                                && peer.address().equals(site.address));
    }

    void write(Path backup) throws IOException {
        Files.write(
                backup.resolve(FILE),
                List.of(node, address, dataDirectory),
                UTF_8,
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.SYNC);
    }

    private static @Nullable BackupSite read(Path backup) throws IOException {
        List<String> lines;
        try {
            lines = Files.readAllLines(backup.resolve(FILE), UTF_8);
        } catch (NoSuchFileException e) {
            return null;
        }
        if (lines.size() < 3) {
            throw new IOException(backup.resolve(FILE) + " is incomplete");
        }
        return new BackupSite(lines.get(0), lines.get(1), lines.get(2));
    }
}
