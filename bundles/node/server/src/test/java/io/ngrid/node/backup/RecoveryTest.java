package io.ngrid.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.spi.storage.Seed;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A forced recovery with a crash between any two of its steps [M7]. */
class RecoveryTest {
    private static final Set<String> CHANGES = Set.of("rename", "delete", "createDirectory", "forceDirectory");
    private static final LogPosition FAR = new LogPosition(100, 100);

    @TempDir
    Path directory;

    private final NqueueStorageFactory storage = new NqueueStorageFactory();
    private final Random random = new Random(7);

    @BeforeEach
    void createDataDirectory() throws Exception {
        NGridConfig config = Timeouts.config()
                .nodeId("node-1")
                .port(Ports.free(1)[0])
                .dataDirectory(directory.resolve("original"))
                .build();
        try (NGridNode node = NGridNodes.start(config)) {
            assertThat(node.queue("q", Codecs.string()).offer("one")).isTrue();
            assertThat(node.queue("q", Codecs.string()).offer("two")).isTrue();
        }
    }

    private Path copy(String name) throws IOException {
        Path original = directory.resolve("original");
        Path copy = directory.resolve(name);
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(original.relativize(file)));
            }
        }
        return copy;
    }

    /** The identity and the number of elements in a data directory. */
    private record Summary(Identity identity, long elements) {}

    private Summary inspect(Path data) {
        try (SavedGrid grid = SavedGrid.open(storage, data, true, file -> {})) {
            grid.requireIntact();
            return new Summary(
                    grid.identity(),
                    grid.queues().state().queues().get("q").get().size());
        }
    }

    @Test
    void aCrashBetweenAnyTwoStepsLeavesTheOldClusterOrTheNewOne() throws Exception {
        Summary old = inspect(directory.resolve("original"));
        boolean crashed = true;
        int steps = 0;
        while (crashed) {
            Path data = copy("crash-" + steps);
            Recovery.request(storage, data, FAR, 50);
            CrashingStorage crashing = new CrashingStorage(steps);
            try {
                Recovery.openDisk(crashing, data, random).close();
                crashed = false;
            } catch (IOException e) {
                assertThat(e).hasMessage("crash");
            }
            Recovery.openDisk(storage, data, random).close();

            StorageOptions options = StorageOptions.of(new NodeId("node-1"), Durability.FSYNC);
            try (Storage opened = storage.open(storage.disk(data), options, random)) {
                assertThat(opened.verify(file -> {}).corrupt()).isZero();
            }
            Summary now = inspect(data);
            assertThat(now.elements()).as("after %s steps", steps).isEqualTo(2);
            assertThat(now.identity().cluster()).isNotEqualTo(old.identity().cluster());
            assertThat(now.identity().storage()).isNotEqualTo(old.identity().storage());
            assertThat(inspect(data.resolve("given-up/" + old.identity().cluster())))
                    .isEqualTo(old);
            assertThat(Files.readAllLines(data.resolve("recovered"))).hasSize(1);
            assertThat(data.resolve("recovery")).doesNotExist();
            assertThat(data.resolve("recovering")).doesNotExist();
            steps++;
        }
        assertThat(steps).as("steps at which it crashed").isGreaterThan(15);
    }

    @Test
    void ignoresStaleRequest() throws Exception {
        Path data = directory.resolve("original");
        Summary old = inspect(data);
        Recovery.request(storage, data, FAR, 50, Instant.now().minus(Duration.ofHours(2)));
        Recovery.openDisk(storage, data, random).close();
        assertThat(inspect(data)).isEqualTo(old);

        Recovery.request(storage, data, new LogPosition(1, 1), 50); // a leader has added entries since
        Recovery.openDisk(storage, data, random).close();
        assertThat(inspect(data)).isEqualTo(old);
        assertThat(data.resolve("recovery")).doesNotExist();
        assertThat(data.resolve("recovered")).doesNotExist();
    }

    /** A factory whose disk fails permanently after a number of changes, which simulates a crash. */
    private final class CrashingStorage implements StorageFactory {
        private int left;

        CrashingStorage(int changes) {
            left = changes;
        }

        @Override
        public Disk disk(Path root) throws IOException {
            Disk disk = storage.disk(root);
            return (Disk) Proxy.newProxyInstance(
                    Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                        if (CHANGES.contains(method.getName()) && left-- <= 0) {
                            throw new IOException("crash");
                        }
                        try {
                            return method.invoke(disk, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
        }

        @Override
        public Storage open(Disk disk, StorageOptions options, RandomGenerator ids) {
            return storage.open(disk, options, ids);
        }

        @Override
        public SavedState saved(Path root, Consumer<String> reading) {
            return storage.saved(root, reading);
        }

        @Override
        public void create(Path root, Identity identity, Seed seed, RandomGenerator ids) {
            storage.create(root, identity, seed, ids);
        }

        @Override
        public Optional<Identity> identity(Path root) throws IOException {
            return storage.identity(root);
        }
    }
}
