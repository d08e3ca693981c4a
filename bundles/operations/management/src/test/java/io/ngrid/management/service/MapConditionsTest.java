package io.ngrid.management.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.MapSubscription;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.MapOperations;
import io.ngrid.spi.admin.MapSummary;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees of maps, and does with them, on one of two real nodes. */
class MapConditionsTest {
    private static final int LIMIT = 1 << 20;

    @AutoClose
    private TestCluster cluster;

    @AutoClose
    private ManagementService service;

    private MapOperations maps;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = new TestCluster(directory, 2, NGridNodes::start)
                .with(config -> config.mapsMemoryMax(LIMIT))
                .start()
                .awaitReady();
        service = new ManagementService((NodeAdmin) cluster.node(1));
        maps = service.maps(new Actor("alice", Actor.Channel.HTTP));
    }

    @Test
    void anEditCanKeepTheExpiryAndANewTtlAffectsOnlyLaterWrites() {
        map("m").put("lasting", "old");
        map("m").put("expiring", "old", Duration.ofHours(2));
        maps.set("m", Map.of("ttl", "9h"));
        long before = maps.entry("m", "expiring").ttlMillis();

        assertThat(maps.putKeepingExpiry("m", "lasting", "new")).isEqualTo("old");
        assertThat(maps.putKeepingExpiry("m", "expiring", "new")).isEqualTo("old");
        assertThat(maps.putKeepingExpiry("m", "added", "new")).isNull();

        assertThat(map("m").values()).containsExactly("new", "new", "new");
        assertThat(maps.entry("m", "lasting").ttlMillis()).isEqualTo(-1);
        assertExpiresInHours("expiring", 2);
        assertExpiresInHours("added", 9);
        await().until(() -> maps.entry("m", "expiring").ttlMillis() < before);
        maps.put("m", "expiring", "newer");
        assertExpiresInHours("expiring", 9);
    }

    @Test
    void anEditIsRefusedIfTheEntryHasChangedOrGone() {
        map("m").put("k", "read", Duration.ofHours(2));
        long stale = maps.entry("m", "k").version();
        maps.replace("m", "k", stale, "edited");
        assertExpiresInHours("k", 2);

        assertThatThrownBy(() -> maps.replace("m", "k", stale, "late")).isInstanceOf(NotExecutedException.class);
        long last = maps.entry("m", "k").version();
        assertThat(map("m").remove("k")).isEqualTo("edited");
        assertThatThrownBy(() -> maps.replace("m", "k", last, "late")).isInstanceOf(NotExecutedException.class);
        assertThatThrownBy(() -> maps.replace("m", "k", 0, "new")).isInstanceOf(IllegalArgumentException.class);
        assertThat(map("m")).isEmpty();
    }

    @Test
    void pagesOfEntriesHaveTheBeginningOfEachValueAndItsExpiry() {
        map("m").put("a", "x".repeat(201));
        map("m").put("b", "short", Duration.ofHours(2));

        MapOperations.EntryPage first = maps.entries("m", "", "", 1);
        MapOperations.EntryPage second = maps.entries("m", "", first.next(), 1);

        assertThat(first.entries()).singleElement().satisfies(entry -> {
            assertThat(entry.value().text()).hasSize(200);
            assertThat(entry.value().truncated()).isTrue();
            assertThat(entry.ttlMillis()).isEqualTo(-1);
            assertThat(entry.version()).isEqualTo(map("m").getVersioned("a").version());
        });
        assertThat(second.entries()).singleElement().satisfies(entry -> {
            assertThat(entry.key() + "=" + entry.value().text()).isEqualTo("b=short");
            assertThat(entry.ttlMillis()).isPositive();
        });
        assertThat(second.next()).isEmpty();
    }

    @Test
    void anEntryNamesItsHolderOnEveryNode() {
        map("m").put("plain", "v");
        try (HeldEntry<String> held = map("m").hold("member", "up", Duration.ofMinutes(1))) {
            assertThat(held.isHeld()).isTrue();
            assertThat(maps.entries("m", "", "", 10).entries())
                    .extracting(MapOperations.Entry::heldBy)
                    .containsExactly("node-2", "");
            assertThat(maps.entry("m", "member").node()).isEqualTo("node-2");
        }
    }

    @Test
    void theClaimsOfClientsCanBeReadButNotChanged() {
        String claims = GatewayNode.CLAIMS;
        map(claims).put("k", "v");
        long version = maps.entry(claims, "k").version();

        assertThat(List.<Runnable>of(
                        () -> maps.put(claims, "k", "new"),
                        () -> maps.putKeepingExpiry(claims, "k", "new"),
                        () -> maps.replace(claims, "k", version, "new"),
                        () -> maps.remove(claims, "k"),
                        () -> maps.clear(claims),
                        () -> maps.set(claims, Map.of("ttl", "1s")),
                        () -> maps.create(claims, Map.of()),
                        () -> maps.delete(claims, true)))
                .allSatisfy(change -> assertThatThrownBy(change::run).hasMessageContaining("ngrid:connection-close"));
        assertThat(maps.get(claims, "k")).isEqualTo("v");
    }

    @Test
    void theMemoryFindingNamesTheLargestMapsAndEndsWithARemovalOrAClear() {
        map("small").put("k", "v");
        map("large").put("a", "x".repeat(LIMIT * 95 / 100));
        assertThat(awaitMemoryFinding(Finding.Severity.WARNING).summary())
                .containsSubsequence("large (", "small (130 B)");
        assertThat(service.monitoring().maps())
                .extracting(MapSummary::memoryBytes)
                .contains(130L);

        exceedTheLimit();
        maps.remove("large", "excess");
        awaitMemoryFinding(Finding.Severity.WARNING);

        exceedTheLimit();
        maps.clear("large");
        await().until(() -> findings("maps-memory").isEmpty());
        map("large").put("accepted", "v");
        assertThat(((NodeAdmin) cluster.node(1)).events())
                .filteredOn(event -> event.action().equals("map-clear"))
                .extracting(ClusterEvent::result)
                .containsExactly("cleared; it held 2 entries");
    }

    @Test
    @Tag("manual")
    void aHigherLimitLetsFullMapsGrowAgain() {
        exceedTheLimit();

        for (int number : List.of(2, 1)) {
            cluster.stop(number);
            cluster.start(number, config -> config.mapsMemoryMax(4 * LIMIT));
        }

        assertThat(map("large").put("accepted", "v")).isNull();
    }

    @Test
    @Tag("manual")
    @Observes(findings = "listener-failing")
    void aFailingListenerIsReportedOnEveryNodeUntilItRecoversOrIsClosed() {
        AtomicBoolean broken = new AtomicBoolean(true);
        listen("recovers", broken);
        MapSubscription closed = listen("closed", new AtomicBoolean(true));

        assertThat(await().until(() -> findings("listener-failing"), found -> found.size() == 2))
                .allSatisfy(finding -> assertThat(finding.summary())
                        .contains("node-2", "MapConditionsTest", "map " + finding.name(), "IllegalStateException"));
        broken.set(false);
        await().untilAsserted(() -> assertThat(findings("listener-failing"))
                .extracting(Finding::name)
                .containsExactly("closed"));
        closed.close();
        await().until(() -> findings("listener-failing").isEmpty());
    }

    record Wide(String id, String region) {}

    record Narrow(String id) {}

    @Test
    @Observes(findings = "keys-mismatch")
    void keysThatMissTheirEntriesAreReportedOnEveryNodeUntilTheyAreCopied() {
        Codec<Wide> wide = Codecs.kryo(getClass().getClassLoader(), Wide.class);
        Codec<Narrow> narrow = Codecs.withClassNames(
                Codecs.kryo(getClass().getClassLoader(), Narrow.class), wide.registeredClassNames());
        cluster.node(2).map("ids", wide, Codecs.longs()).addAndGet(new Wide("c-7", "eu"), 5);
        DistributedMap<Narrow, Long> changed = cluster.node(2).map("ids", narrow, Codecs.longs());

        assertThatThrownBy(() -> changed.get(new Narrow("c-7"))).isInstanceOf(CodecException.class);

        assertThat(await().until(() -> findings("keys-mismatch"), found -> !found.isEmpty()))
                .singleElement()
                .satisfies(finding -> assertThat(finding.summary()).contains("node-2", "map ids", "Narrow"));
        DistributedMap<Narrow, Long> copy = cluster.node(2).map("copy", narrow, Codecs.longs());
        copy.putAll(changed);
        assertThat(copy.get(new Narrow("c-7"))).isEqualTo(5);
        assertThat(maps.get("copy", maps.keys("copy", 1).get(0))).isEqualTo("5");
        maps.delete("ids", true);
        await().until(() -> findings("keys-mismatch").isEmpty());
    }

    private MapSubscription listen(String name, AtomicBoolean broken) {
        MapSubscription subscription = map(name).addListener((key, value, index) -> {
            if (broken.get()) {
                throw new IllegalStateException("the database is down");
            }
        });
        map(name).put("k", "v");
        return subscription;
    }

    private void exceedTheLimit() {
        map("large").put("excess", "x".repeat(LIMIT));
        assertThat(awaitMemoryFinding(Finding.Severity.CRITICAL).advice())
                .contains("ngrid:map-clear", "maps.memory.max");
        assertThatThrownBy(() -> map("large").put("refused", "v")).isInstanceOf(StorageFullException.class);
    }

    private Finding awaitMemoryFinding(Finding.Severity severity) {
        return await().until(
                        () -> findings("maps-memory"),
                        found -> found.size() == 1 && found.get(0).severity() == severity)
                .get(0);
    }

    private void assertExpiresInHours(String key, int hours) {
        assertThat(Duration.ofMillis(maps.entry("m", key).ttlMillis()))
                .isBetween(
                        Duration.ofHours(hours - 1),
                        Duration.ofHours(hours).plusSeconds(1)); // deadlines are rounded up
    }

    private List<Finding> findings(String code) {
        return service.monitoring().allFindings().stream()
                .filter(finding -> finding.code().equals(code))
                .toList();
    }

    private DistributedMap<String, String> map(String name) {
        return cluster.node(2).map(name, Codecs.string(), Codecs.string());
    }
}
