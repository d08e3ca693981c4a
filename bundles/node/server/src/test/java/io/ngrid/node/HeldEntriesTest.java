package io.ngrid.node;

import static io.ngrid.api.LossPolicy.GIVE_UP;
import static io.ngrid.api.LossPolicy.HOLD_AGAIN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.Durability;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.state.map.MapState;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Renewal;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.held.EntryOwner;
import io.ngrid.spi.held.HeldEntries;
import io.ngrid.spi.view.Selection;
import io.ngrid.testkit.TestCluster;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Supplier;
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
    private final EntryOwner owner = new EntryOwner(held, "shop");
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
        MapState state = node.applied().map("m");
        ByteKey bytes = new ByteKey(key.getBytes(UTF_8));
        return state.deadline(bytes, state.entries().get(bytes));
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
            owner.hold(map, keys.get(i), "v", LEASE.plusSeconds(i % 60), GIVE_UP);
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
        HeldEntry<String> kept = owner.hold(map, "kept", "v", LEASE, GIVE_UP);
        EntryOwner stopping = new EntryOwner(held, "shop");
        stopping.hold(map, "closed", "v", LEASE, GIVE_UP);
        map.touch("kept", LEASE.dividedBy(2));
        node.catchUp();
        long before = deadline("kept");
        current = null;
        stopping.release();
        clock.addAndGet(LEASE.toNanos() - 1);

        restart("data");

        await().until(() -> !map.containsKey("closed") && deadline("kept") > before);
        assertThat(kept.isHeld()).isTrue();
        assertThatThrownBy(() -> stopping.hold(map, "late", "v", LEASE, GIVE_UP))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void outageOfALeaseIsALossWhoseFailedCallbackIsRepeated() {
        HeldEntry<String> entry = owner.hold(map, "k", "v", LEASE, GIVE_UP);
        CompletableFuture<HeldEntry<String>> again = new CompletableFuture<>();
        entry.onLost(() -> {
            entry.close();
            if (current == null) {
                current = node.entryLeases();
                throw new NoQuorumException("not yet");
            }
            again.complete(owner.hold(map, "k", "again", LEASE, GIVE_UP));
        });
        current = null;

        clock.addAndGet(LEASE.toNanos());

        assertThat(again.join().isHeld()).isTrue();
        assertThat(lossOf(entry)).as("a closed handle reports nothing").isNotDone();
        assertThat(map.get("k")).isEqualTo("again");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void heldEntryNeitherBlocksARestoreNorReturnsWithOne(boolean online) {
        Path backup = directory.resolve("backup");
        HeldEntry<String> dead = owner.hold(map, "dead", "v", LEASE, GIVE_UP);
        HeldEntry<String> live = owner.hold(map, "live", "v", LEASE, HOLD_AGAIN);
        map.put("data", "v");
        node.backup(backup, line -> {});
        if (online) {
            dead.close();
            map.remove("data");
            node.restore(backup, Selection.ALL, false, line -> {});
        } else {
            NGridBackups.restore(backup, node.id(), directory.resolve("restored"), line -> {});
            restart("restored");
            assertThat(lossOf(dead).join()).isTrue();
        }

        await().until(live::isHeld);
        assertThat(dead.update("late")).isFalse();
        assertThat(map.keySet()).containsExactly("data", "live");
    }

    @Test
    void renewalOfConfirmedEntriesListsNoKey() {
        IntStream.range(0, 300).forEach(i -> owner.hold(map, "key-" + i, "v", LEASE, GIVE_UP));
        BlockingQueue<Integer> listed = new LinkedBlockingQueue<>();
        intercept("renewOwners", (arguments, call) -> {
            @SuppressWarnings("unchecked")
            List<Renewal> renewals = (List<Renewal>) arguments[1];
            return ((CompletableFuture<?>) call.get()).thenApply(missed -> {
                listed.add(renewals.get(0).entries().size());
                return missed;
            });
        });

        held.renewAhead(0);
        held.renewAhead(0);

        assertThat(listed).containsExactly(300, 0);
        assertThat(node.applied().map("m").owners().byId().size()).isEqualTo(1);
    }

    @Test
    void closingRemovesMoreEntriesThanOneStepWithoutNamingThem() {
        IntStream.range(0, 1_200).forEach(i -> owner.hold(map, "key-" + i, "v", LEASE, GIVE_UP));
        AtomicLong writes = new AtomicLong();
        intercept("remove", (arguments, call) -> {
            writes.incrementAndGet();
            return call.get();
        });

        owner.release();

        await().until(map::isEmpty);
        assertThat(writes).hasValue(0);
    }

    @Test
    void entryOfAnUncertainHoldIsNotRenewedWithItsOwner() {
        owner.hold(map, "known", "v", LEASE, GIVE_UP);
        loseAnswersToPuts();
        assertThatThrownBy(() -> owner.hold(map, "unknown", "v", LEASE, GIVE_UP))
                .isInstanceOf(OutcomeUnknownException.class);
        node.catchUp();
        long before = deadline("unknown");

        held.renewAhead(LEASE.toNanos());

        node.catchUp();
        assertThat(deadline("unknown")).isEqualTo(before);
        assertThat(deadline("known")).isGreaterThan(before + LEASE.toNanos() / 2);
    }

    @Test
    void failedRemovalIsRepeatedWhileItsOwnerIsRenewed() {
        owner.hold(map, "kept", "v", LEASE, GIVE_UP);
        EntryLeases working = current;
        HeldEntry<String> closed = owner.hold(map, "closed", "v", LEASE, GIVE_UP);
        held.renewAhead(0);
        intercept("remove", (arguments, call) -> CompletableFuture.failedFuture(new NoQuorumException("busy")));
        Thread.currentThread().interrupt(); // so that close does not wait
        closed.close();
        assertThat(Thread.interrupted()).isTrue();
        for (int i = 0; i < 4; i++) {
            clock.addAndGet(LEASE.toNanos() / 2);
            held.renewAhead(0);
        }

        current = working;

        await().until(() -> map.keySet().equals(Set.of("kept")));
    }

    @Test
    void ownerThatTimedOutIsNeverRenewedAgain() {
        HeldEntry<String> lost = owner.hold(map, "lost", "v", LEASE, GIVE_UP);
        held.renewAhead(0);
        clock.addAndGet(LEASE.toNanos());
        assertThat(lost.isHeld()).isFalse();
        owner.hold(map, "new", "v", LEASE, GIVE_UP);
        node.catchUp();
        long before = deadline("lost");

        held.renewAhead(LEASE.toNanos());

        node.catchUp();
        assertThat(deadline("lost")).isEqualTo(before);
    }

    @Test
    void survivingEntriesAreHeldAgainWithoutAnEvent() throws InterruptedException {
        List<HeldEntry<String>> entries = IntStream.range(0, 200)
                .mapToObj(i -> owner.hold(map, "key-" + i, "v", LEASE, HOLD_AGAIN))
                .toList();
        Semaphore losses = new Semaphore(0);
        entries.get(0).onLost(losses::release);
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        map.addListener((key, value, index) -> events.add(key));

        for (int outage = 0; outage < 2; outage++) {
            current = null;
            clock.addAndGet(LEASE.toNanos());
            losses.acquire();
            assertThat(entries).noneMatch(HeldEntry::isHeld);
            current = node.entryLeases();
            await().until(() -> entries.stream().allMatch(HeldEntry::isHeld));
        }

        map.put("end", "end");
        assertThat(events.take()).isEqualTo("end");
        assertThat(losses.availablePermits()).isZero();
    }

    @Test
    void updateDuringAnOutageIsWrittenAfterIt() {
        HeldEntry<String> entry = owner.hold(map, "k", "old", LEASE, HOLD_AGAIN);
        current = null;
        clock.addAndGet(LEASE.toNanos());

        assertThat(entry.update("new")).isFalse();
        current = node.entryLeases();

        await().until(entry::isHeld);
        assertThat(map.get("k")).isEqualTo("new");
    }

    @Test
    void entryIsHeldAgainAfterAnUncertainUpdate() {
        HeldEntry<String> entry = owner.hold(map, "k", "old", LEASE, HOLD_AGAIN);
        CompletableFuture<Boolean> lost = lossOf(entry);
        loseAnswersToPuts();

        assertThatThrownBy(() -> entry.update("new")).isInstanceOf(OutcomeUnknownException.class);

        lost.join();
        await().until(entry::isHeld);
        assertThat(map.get("k")).isEqualTo("new");
    }

    @Test
    void updatesDuringARecoveryDoNotPreventIt() {
        HeldEntry<String> entry = owner.hold(map, "k", "old", LEASE, HOLD_AGAIN);
        AtomicLong updates = new AtomicLong();
        intercept("putAsync", (arguments, call) -> {
            assertThat(entry.update("new-" + updates.incrementAndGet())).isFalse();
            return call.get();
        });

        map.remove("k");

        await().until(() -> entry.isHeld() && "new-1".equals(map.get("k")));
    }

    @Test
    void uncertainUpdateThatHadNoEffectIsWrittenAgain() {
        HeldEntry<String> entry = owner.hold(map, "k", "old", LEASE, HOLD_AGAIN);
        EntryLeases working = current;
        intercept("put", (arguments, call) -> {
            current = working;
            throw new OutcomeUnknownException("the request was lost");
        });

        assertThatThrownBy(() -> entry.update("new")).isInstanceOf(OutcomeUnknownException.class);

        await().until(() -> "new".equals(map.get("k")));
        assertThat(entry.isHeld()).isTrue();
    }

    @Test
    void uncertainUpdateIsRemovedByCloseButIsNotConfusedWithANewerHandle() {
        EntryLeases working = current;
        HeldEntry<String> closed = owner.hold(map, "closed", "old", LEASE, HOLD_AGAIN);
        HeldEntry<String> replaced = owner.hold(map, "replaced", "old", LEASE, HOLD_AGAIN);
        HeldEntry<String> last = owner.hold(map, "last", "old", LEASE, HOLD_AGAIN);
        intercept("canServe", (arguments, call) -> false); // suspends the recovery
        EntryLeases suspended = current;
        loseAnswersToPuts();
        for (HeldEntry<String> entry : List.of(closed, replaced, last)) {
            assertThatThrownBy(() -> entry.update("new")).isInstanceOf(OutcomeUnknownException.class);
        }
        current = suspended;
        HeldEntry<String> newer = owner.hold(map, "replaced", "newer", LEASE, GIVE_UP);
        node.catchUp();

        closed.close();
        current = working;

        await().until(last::isHeld); // entries recover in the order of their losses
        assertThat(Map.copyOf(map)).isEqualTo(Map.of("replaced", "newer", "last", "new"));
        assertThat(newer.isHeld()).isTrue();
    }

    @Test
    void entryIsNotListedAgainWhileItsListingIsUnanswered() throws InterruptedException {
        owner.hold(map, "k", "v", LEASE, GIVE_UP);
        BlockingQueue<Integer> listed = new LinkedBlockingQueue<>();
        CompletableFuture<List<Integer>> answer = new CompletableFuture<>();
        intercept("renewOwners", (arguments, call) -> {
            listed.add(((Renewal) ((List<?>) arguments[1]).get(0)).entries().size());
            return answer;
        });

        clock.addAndGet(LEASE.toNanos() / 5);
        assertThat(listed.take()).isEqualTo(1);
        clock.addAndGet(LEASE.toNanos() / 5);
        assertThat(listed.take()).isZero();
        answer.completeExceptionally(new NoQuorumException("not executed"));
        clock.addAndGet(LEASE.toNanos() / 5);
        assertThat(listed.take()).isEqualTo(1);
    }

    private void loseAnswersToPuts() {
        intercept("put", (arguments, call) -> {
            var _ = call.get();
            throw new OutcomeUnknownException("the answer was lost");
        });
    }

    /** Replaces the methods of the current node whose names match a pattern. */
    private void intercept(String names, BiFunction<Object[], Supplier<Object>, Object> replacement) {
        EntryLeases real = current;
        current = (EntryLeases) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {EntryLeases.class}, (proxy, method, arguments) -> {
                    Supplier<Object> call = () -> {
                        try {
                            return method.invoke(real, arguments);
                        } catch (ReflectiveOperationException e) {
                            throw new IllegalStateException(e);
                        }
                    };
                    return method.getName().matches(names) ? replacement.apply(arguments, call) : call.get();
                });
    }

    @Test
    void endsWithItsBundleItsNodeOrItsMap() {
        node.withLocksOf("shop [7]").map("m", Codecs.string(), Codecs.string()).hold("bundle", "v", LEASE);
        map.hold("node", "v", LEASE);
        HeldEntry<String> other = owner.hold(map, "other", "v", LEASE, GIVE_UP);

        node.closeLocks("shop [7]");
        assertThat(map.keySet()).containsExactly("node", "other");
        restart("data");
        assertThat(map.keySet()).containsExactly("other");
        node.deleteMap("m", true);
        assertThat(lossOf(other).join()).isTrue();
    }
}
