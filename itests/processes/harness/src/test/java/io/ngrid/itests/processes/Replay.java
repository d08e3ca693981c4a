package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Durability;
import io.ngrid.api.NodeId;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.StateHash;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.storage.StorageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The states that this build reaches by applying a node's log.
 *
 * @param checkpoint the state in the checkpoint
 * @param hashes the {@code StateHash} after each retained entry, by index
 * @param last the state at the end of the log
 */
record Replay(GridState checkpoint, SortedMap<Long, String> hashes, GridState last) {
    private static final int PAGE_BYTES = 1 << 20;

    /** Opens the directory of a stopped node. The storage records this as a start. */
    static Replay of(Path directory, String node) throws IOException {
        StorageFactory factory =
                ServiceLoader.load(StorageFactory.class).findFirst().orElseThrow();
        StorageOptions options = StorageOptions.of(new NodeId(node), Durability.FSYNC);
        try (Storage storage = factory.open(factory.disk(directory), options, new SecureRandom());
                Group group = storage.openGroup()) {
            Checkpoints.Loaded loaded = group.checkpoints().load();
            GridState checkpoint = StateCodec.read(loaded.state());
            SortedMap<Long, String> hashes = new TreeMap<>();
            GridState last = group.log().firstIndex() == 1 ? GridState.EMPTY : checkpoint;
            while (last.appliedIndex() < group.log().last().index()) {
                for (LogEntry entry : group.log().entries(last.appliedIndex() + 1, PAGE_BYTES)) {
                    last = last.apply(entry).state();
                    hashes.put(last.appliedIndex(), hash(last));
                }
            }
            return new Replay(checkpoint, hashes, last);
        }
    }

    /** Replays the directory of an old release, and asserts that this build reaches the same states. */
    static Replay verified(PlainCluster cluster, Release release, String stored, int number) throws IOException {
        Path copy = cluster.directory().resolve("copy-" + number);
        cluster.unpack(release, stored, number, copy);
        Replay replay = Replay.of(copy, "node-" + number);
        assertThat(replay.hashes())
                .containsAllEntriesOf(recordedHashes(release, stored))
                .containsEntry(replay.checkpoint().appliedIndex(), Replay.hash(replay.checkpoint()));
        assertThat(replay.checkpoint().appliedIndex())
                .as("the log continues after the checkpoint")
                .isLessThan(replay.last().appliedIndex());
        return replay;
    }

    /** The hashes that the release reported, by index. */
    private static SortedMap<Long, String> recordedHashes(Release release, String stored) throws IOException {
        SortedMap<Long, String> hashes = new TreeMap<>();
        for (String line : Files.readAllLines(release.fixture(stored + "/hashes.txt"))) {
            String[] words = line.split(" ", 2);
            hashes.put(Long.parseLong(words[0]), words[1]);
        }
        return hashes;
    }

    static String hash(GridState state) {
        return new StateHash(state.appliedIndex(), state.hash()).text();
    }
}
