package io.ngrid.storage.node;

import io.ngrid.spi.election.Vote;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.Seed;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.checkpoint.CurrentFile;
import io.ngrid.storage.checkpoint.SeededGeneration;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Creates a data directory with an initial state. {@code identity} is written last, so no node can start on an
 * incomplete directory.
 */
public final class NewDirectory {
    private NewDirectory() {}

    /**
     * Creates the directory's files.
     *
     * @param segmentBytes the size of a queue segment
     */
    public static void create(Disk disk, Identity identity, Seed seed, long segmentBytes, RandomGenerator random) {
        boolean done = false;
        try {
            List<String> existing = disk.list("").stream()
                    .filter(name -> !name.equals("lost+found"))
                    .toList();
            if (!existing.isEmpty()) {
                done = true; // never delete existing files
                throw new IllegalArgumentException(disk.root() + " is not empty, it contains " + existing
                        + ": move these files away or specify another directory");
            }
            write(disk, identity, seed, segmentBytes, random);
            done = true;
        } catch (IOException | UnfinishedException e) {
            throw new UnfinishedException(
                    "cannot write the data directory " + disk.root() + ": " + e.getMessage()
                            + "; the partial files were removed",
                    e);
        } finally {
            if (!done) {
                discard(disk);
            }
        }
    }

    private static void write(Disk disk, Identity identity, Seed seed, long segmentBytes, RandomGenerator random)
            throws IOException {
        disk.createDirectory(NodeGroup.LOG);
        StorageFailures.forceDirectory(disk, "");
        CurrentFile current = SeededGeneration.write(disk, NodeGroup.DIRECTORY, seed, segmentBytes, random);
        VoteFile.create(disk, NodeGroup.DIRECTORY, new Vote(seed.position().epoch(), null));
        current.write(disk, NodeGroup.DIRECTORY);
        IdentityFile.write(disk, identity);
    }

    private static void discard(Disk disk) {
        try {
            Segments.deleteTree(disk, NodeGroup.DIRECTORY);
            disk.delete(IdentityFile.NAME);
        } catch (IOException | StorageException e) {
            // A node refuses to start on the remaining files. Report the original failure.
        }
    }
}
