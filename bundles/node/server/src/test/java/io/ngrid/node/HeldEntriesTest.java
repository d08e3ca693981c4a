package io.ngrid.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.Durability;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.consumer.EntryLeases;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.held.EntryOwner;
import io.ngrid.spi.held.HeldEntries;
import io.ngrid.spi.view.Selection;
import io.ngrid.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Held entries on a real node that can be absent or replaced, as in a container. The test controls the owner's clock. */
class HeldEntriesTest {
    private static final Duration LEASE = Duration.ofMinutes(50);

    @TempDir
    Path directory;

    private final AtomicLong clock = new AtomicLong();
    private final CallbackExecutor callbacks = new CallbackExecutor("callback");
    private volatile EntryLeases current;
    private final HeldEntries held = new HeldEntries("held", () -> current, clock::get, callbacks);
    private final EntryOwner owner = new EntryOwner(held);
    private TestCluster cluster;
    private RunningNode node;
    private DistributedMap<String, String> map;

    @BeforeEach
    void start() {
        cluster = new TestCluster(directory, 1, NGridNodes::start).with(config -> config.durability(Durability.OS));
        restart("data");
    }

    private void restart(String data) {
        node = (RunningNode) cluster.start(1, config -> config.dataDirectory(directory.resolve(data)));
        cluster.awaitReady();
        map = node.map("m", Codecs.string(), Codecs.string());
        current = node.entryLeases();
    }

    @AfterEach
    void stop() {
        held.close();
        callbacks.close();
        cluster.close();
    }

    private long deadline(String key) {
        return node.applied().value("m", key.getBytes(UTF_8)).deadline();
    }

    private static CompletableFuture<Boolean> lossOf(HeldEntry<?> entry) {
        CompletableFuture<Boolean> lost = new CompletableFuture<>();
        entry.onLost(() -> lost.complete(true));
        return lost;
    }

    @ParameterizedTest
    @CsvSource({"1, 10, 1", "1500, 10, 1", "9, 1000000, 3"})
    void roundIsOneWritePerFourMibAndNotifiesNoListener(int entries, int keyLength, int writes)
            throws InterruptedException {
        List<String> keys = IntStream.range(0, entries)
                .mapToObj(i -> i + "k".repeat(keyLength))
                .toList();
        for (int i = 0; i < entries; i++) {
            owner.hold(map, keys.get(i), "v", LEASE.plusSeconds(i % 60));
        }
        keys.forEach(key -> map.touch(key, LEASE.dividedBy(2)));
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        map.addListener((key, value, index) -> events.add(value));
        node.catchUp();
        long index = node.applied().appliedIndex();
        long shortened = deadline(keys.get(entries - 1));

        clock.addAndGet(LEASE.toNanos() / 5);

        await().until(() -> keys.stream().allMatch(key -> deadline(key) > shortened));
        assertThat(node.applied().appliedIndex() - index).isEqualTo(writes);
        map.put("end", "end");
        assertThat(events.take()).isEqualTo("end");
    }

    @Test
    void survivesARestartAndIsRemovedByTheNextNode() {
        HeldEntry<String> kept = owner.hold(map, "kept", "v", LEASE);
        EntryOwner stopping = new EntryOwner(held);
        stopping.hold(map, "closed", "v", LEASE);
        map.touch("kept", LEASE.dividedBy(2));
        node.catchUp();
        long before = deadline("kept");
        current = null;
        stopping.release();
        clock.addAndGet(LEASE.toNanos() - 1);

        restart("data");

        await().until(() -> !map.containsKey("closed") && deadline("kept") > before);
        assertThat(kept.isHeld()).isTrue();
        assertThatThrownBy(() -> stopping.hold(map, "late", "v", LEASE)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void outageOfALeaseIsALossWhoseFailedCallbackIsRepeated() {
        HeldEntry<String> entry = owner.hold(map, "k", "v", LEASE);
        CompletableFuture<HeldEntry<String>> again = new CompletableFuture<>();
        entry.onLost(() -> {
            entry.close();
            if (current == null) {
                current = node.entryLeases();
                throw new NoQuorumException("not yet");
            }
            again.complete(owner.hold(map, "k", "again", LEASE));
        });
        current = null;

        clock.addAndGet(LEASE.toNanos());

        assertThat(again.join().isHeld()).isTrue();
        assertThat(lossOf(entry)).as("a closed handle reports nothing").isNotDone();
        assertThat(map.get("k")).isEqualTo("again");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restoredEntryIsOrdinaryAndItsHandleIsLost(boolean online) {
        Path backup = directory.resolve("backup");
        HeldEntry<String> entry = owner.hold(map, "k", "v", LEASE);
        node.backup(backup, line -> {});

        if (online) {
            node.restore(backup, Selection.ALL, true, line -> {});
        } else {
            NGridBackups.restore(backup, node.id(), directory.resolve("restored"), line -> {});
            restart("restored");
        }

        assertThat(lossOf(entry).join()).isTrue();
        assertThat(entry.update("late")).isFalse();
        entry.close();
        assertThat(map.get("k")).isEqualTo("v");
        assertThat(deadline("k")).isNotEqualTo(StoredValue.NO_DEADLINE);
    }

    @Test
    void endsWithItsBundleItsNodeOrItsMap() {
        node.withLocksOf("shop [7]").map("m", Codecs.string(), Codecs.string()).hold("bundle", "v", LEASE);
        map.hold("node", "v", LEASE);
        HeldEntry<String> other = owner.hold(map, "other", "v", LEASE);

        node.closeLocks("shop [7]");
        assertThat(map.keySet()).containsExactly("node", "other");
        restart("data");
        assertThat(map.keySet()).containsExactly("other");
        node.deleteMap("m", true);
        assertThat(lossOf(other).join()).isTrue();
    }
}
