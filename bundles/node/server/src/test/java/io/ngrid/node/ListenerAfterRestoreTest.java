package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.MapEvent;
import io.ngrid.api.MapEventListener;
import io.ngrid.api.MapPosition;
import io.ngrid.api.MapSubscription;
import io.ngrid.api.NodeId;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.RefusedException;
import io.ngrid.spi.view.Selection;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A map listener that resumes at a plain index after a restore, an import or a forced recovery [L3]. */
@Tag("slow")
class ListenerAfterRestoreTest {
    @TempDir
    Path directory;

    private TestCluster nodes;

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    @Test
    void anOfflineRestoreResetsOnEveryNodeAndAfterRestarts() {
        nodes = new TestCluster(directory, 3, NGridNodes::start);
        nodes.with(config -> config.peers(nodes.addresses(1, 2)).electionTimeout(Timeouts.SHORT_ELECTION));
        startAlone(directory.resolve("source"));
        prices(1).put("bolt", "0");
        Path backup = backUp();
        prices(1).put("bolt", "1");
        long before = index(1);
        nodes.stop(1);

        NGridBackups.restore(backup, new NodeId("node-1"), directory.resolve("node-1"), line -> {});
        nodes.start(1);
        nodes.start(2);
        long after = index(1);
        prices(1).put("nut", "7");
        for (int start = 1; start <= 2; start++) {
            nodes.start(3); // a learner, because it is not listed
            for (int number = 1; number <= 3; number++) {
                assertThat(resume(number, before)).containsExactly("clear 0", "bolt=0", "nut=7");
                assertThat(resume(number, after)).containsExactly("nut=7");
            }
            if (start == 1) {
                List.of(3, 2, 1).forEach(nodes::stop);
                List.of(1, 2).forEach(nodes::start);
            }
        }
    }

    @Test
    void aSecondRestoreResetsTheIndexesOfBothEarlierClusters() {
        nodes = new TestCluster(directory, 1, NGridNodes::start);
        startAlone(directory.resolve("source"));
        prices(1).put("bolt", "0");
        long first = index(1);
        restoreAlone(backUp());
        Path backup = backUp();
        prices(1).put("bolt", "1");
        long second = index(1);

        restoreAlone(backup);
        assertThat(resume(1, first)).containsExactly("clear 0", "bolt=0");
        assertThat(resume(1, second)).containsExactly("clear 0", "bolt=0");
        assertThat(resume(1, index(1))).isEmpty();
    }

    @Test
    void aForcedRecoveryResets() {
        nodes = new TestCluster(directory, 3, NGridNodes::start)
                .with(config -> config.heartbeat(Duration.ofMillis(50)).electionTimeout(Duration.ofMillis(500)))
                .start();
        prices(3).put("bolt", "0");
        long before = index(3);
        List.of(1, 2).forEach(nodes::stop);
        await().atMost(Timeouts.HANG)
                .ignoreException(RefusedException.class) // refused until the leader has been absent for a while
                .until(() -> view(3).forceRecover(true), report -> report.contains("becomes a new cluster"));
        nodes.start(3);
        long after = index(3);
        prices(3).put("nut", "7");

        nodes.start(3);
        assertThat(resume(3, before)).containsExactly("clear 0", "bolt=0", "nut=7");
        assertThat(resume(3, after)).containsExactly("nut=7");
    }

    @Test
    void anOnlineRestoreAndAnImportAreOrdinaryChangesAfterAPosition() throws IOException {
        nodes = new TestCluster(directory, 1, NGridNodes::start).start();
        prices(1).put("bolt", "0");
        Path backup = backUp();
        Path lines = directory.resolve("data.jsonl");
        try (OutputStream out = Files.newOutputStream(lines)) {
            NGridBackups.export(backup, Selection.ALL, null, out, line -> {});
        }
        List<Runnable> loads = List.of(
                () -> view(1).restore(backup, Selection.ALL, false, line -> {}),
                () -> view(1).importLines(lines, false, line -> {}));
        for (Runnable load : loads) {
            prices(1).put("nut", "7");
            prices(1).remove("bolt");
            MapPosition before = position(1);
            prices(1).remove("nut");
            load.run();
            assertThat(resume(1, before)).containsExactly("nut=null", "bolt=0");
            assertThat(resume(1, position(1))).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLoadIntoAnotherClusterResetsAnIndexThatThisClusterHasPassed(boolean empty) {
        nodes = new TestCluster(directory, 1, NGridNodes::start);
        startAlone(directory.resolve("source"));
        prices(1).put("bolt", "0");
        if (empty) {
            prices(1).clear();
        }
        Path backup = backUp();
        DistributedMap<String, String> source = prices(1);
        for (int price = 1; price <= 50; price++) {
            source.put("bolt", String.valueOf(price));
        }
        long foreign = index(1);

        startAlone(directory.resolve("target"));
        await().atMost(Timeouts.HANG).until(nodes.node(1)::canServe);
        view(1).restore(backup, Selection.ALL, false, line -> {});
        DistributedMap<String, String> target = prices(1);
        while (target.getVersioned("nut").version() <= foreign) {
            target.put("nut", "7");
        }

        List<String> reset = empty ? List.of("clear 0", "nut=7") : List.of("clear 0", "bolt=0", "nut=7");
        assertThat(resume(1, foreign)).isEqualTo(reset);
        startAlone(directory.resolve("target"));
        assertThat(resume(1, foreign)).as("after a restart").isEqualTo(reset);
        assertThat(receive(0, listener -> prices(1).addListener(listener))).isEmpty();
    }

    private void startAlone(Path data) {
        nodes.start(1, config -> config.peers(new String[0]).dataDirectory(data));
    }

    private Path backUp() {
        Path backup = directory.resolve("backup-" + index(1));
        view(1).backup(backup, line -> {});
        return backup;
    }

    private void restoreAlone(Path backup) {
        Path data = directory.resolve("from-" + backup.getFileName());
        NGridBackups.restore(backup, new NodeId("node-1"), data, line -> {});
        startAlone(data);
    }

    private NodeAdmin view(int number) {
        return (NodeAdmin) nodes.node(number);
    }

    private DistributedMap<String, String> prices(int number) {
        await().atMost(Timeouts.HANG).until(nodes.node(number)::canServe);
        return nodes.node(number).map("prices", Codecs.string(), Codecs.string());
    }

    /** The index that a listener which is up to date would store. */
    private long index(int number) {
        return position(number).index();
    }

    private MapPosition position(int number) {
        DistributedMap<String, String> prices = prices(number);
        nodes.node(number).catchUp();
        try (MapSubscription subscription = prices.addListener((key, value, index) -> {})) {
            return subscription.position();
        }
    }

    private List<String> resume(int number, long after) {
        return receive(after, listener -> prices(number).addListener(listener, after));
    }

    private List<String> resume(int number, MapPosition after) {
        return receive(after.index(), listener -> prices(number).addListener(listener, after));
    }

    /** What a listener receives until it has caught up. */
    private List<String> receive(long after, Function<MapEventListener<String, String>, MapSubscription> add) {
        List<String> heard = new CopyOnWriteArrayList<>();
        CompletableFuture<Long> caughtUp = new CompletableFuture<>();
        MapEventListener<String, String> listener = new MapEventListener<>() {
            @Override
            public void onChange(MapEvent<String, String> event) {
                heard.add(event.key() + "=" + event.value());
            }

            @Override
            public void onClear(long index) {
                heard.add("clear " + index);
            }

            @Override
            public void onCaughtUp(long index) {
                caughtUp.complete(index);
            }
        };
        try (MapSubscription subscription = add.apply(listener)) {
            assertThat(caughtUp).succeedsWithin(Timeouts.HANG);
            assertThat(subscription.index()).isGreaterThanOrEqualTo(after);
        }
        return heard;
    }
}
