package io.ngrid.simulation;

import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.ClientLimits;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.lock.LockState;
import io.ngrid.node.state.queue.QueueProfile;
import io.ngrid.spi.Member;
import io.ngrid.spi.gateway.ClientRights;
import io.ngrid.testkit.Loss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A run with many clients [K1] to [K6], in four phases.
 *
 * <ol>
 *   <li>{@link HostileClient}s attack a healthy cluster. They must cause no election, cost no holder a lease, fail no call of another client, and
 *       stay within the bounds of memory.
 *   <li>A relay or the leader is killed or frozen. Calls must resume in time, and none may fail.
 *   <li>Clients are frozen, cut off, and lose their permissions, also for longer than their sessions last. The outcomes must be true.
 *   <li>Views must equal the replica, idle clients must write nothing, and killed ones must leave nothing behind.
 * </ol>
 */
final class ClientSimulation {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final long TIMEOUT = 10 * SECOND;
    private static final long LEASE = 3 * SECOND;
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);
    private static final String AWAITED = "open.awaited";
    private static final String EMPTY = "open.empty";

    private final long seed;
    private final SplittableRandom random;
    private final SimulatedCluster cluster;
    private final List<ClientLedger> ledgers = new ArrayList<>();
    private boolean renewing = true;
    private int faults;
    private int lives;

    private ClientSimulation(long seed, Components components, @Nullable Consumer<String> listener) {
        this.seed = seed;
        random = new SplittableRandom(seed * 0x9e3779b97f4a7c15L + 5);
        SizeLimits limits = new SizeLimits(128 << 10);
        int nodes = (int) Plan.pick(random, 3, 3, 3, 5);
        cluster = new SimulatedCluster(
                nodes, 0, seed, Duration.ofSeconds(1), limits.outboundBytes(), components, listener);
        cluster.limits = limits;
        cluster.template().sessionTimeout(SESSION_TIMEOUT);
        for (int i = 0; i < nodes; i++) {
            cluster.add(new SimulatedNode.Machine(), 50_000, Plan.pick(random, 1, 5) * 1_000_000);
        }
        cluster.network().limitPorts(Plan.pick(random, 10, 20) * Bandwidth.MEGABIT);
    }

    static boolean isClientSeed(long seed) {
        return seed > Plan.LAST_SEED_WITHOUT_CLIENTS && seed % 8 == 3;
    }

    static Simulation.Outcome run(long seed, Components components, @Nullable Consumer<String> listener) {
        ClientSimulation simulation = new ClientSimulation(seed, components, listener);
        return simulation.outcome(() -> {
            simulation.attack();
            simulation.loseNode();
            simulation.disturbClients();
            simulation.checkViews();
            simulation.checkShortLives(30);
        });
    }

    /** Runs only the last check, with any number of clients. */
    static Simulation.Outcome runShortLives(long seed, int count) {
        ClientSimulation simulation = new ClientSimulation(seed, Components.real(), null);
        return simulation.outcome(() -> simulation.checkShortLives(count));
    }

    private Simulation.Outcome outcome(Runnable phases) {
        Violation violation = null;
        try {
            start();
            phases.run();
            cluster.monitor().check();
        } catch (Violation e) {
            violation = e;
        }
        return Simulation.Outcome.of(seed, cluster, faults, lives, lives, violation);
    }

    private void start() {
        cluster.startAll();
        await(
                "[E4]",
                "a leader",
                20,
                () -> cluster.nodes().getLast().isLeader()
                        && cluster.nodes().stream()
                                .allMatch(node -> node.client().canServe()));
        Stream.of(HostileClient.QUEUE, HostileClient.SECRET, EMPTY).forEach(this::createQueue);
        write(new CatalogAction.CreateMap(MapSettings.of(HostileClient.MAP, "bytes", "bytes")));
        write(new CatalogAction.CreateMap(MapSettings.of(HostileClient.SECRET, "bytes", "bytes")));
        byte[] large = new byte[cluster.limits.payloadBytes() - 100];
        write(new MapAction.Put(HostileClient.MAP, HostileClient.LARGE_KEY, large, MapAction.Condition.ALWAYS, 0));
        write(new QueueAction.Offer(HostileClient.QUEUE, List.of(large)));
    }

    private void createQueue(String name) {
        write(new CatalogAction.CreateQueue(QueueSettings.of(name, "bytes")));
    }

    private Result write(Action action) {
        return cluster.await(cluster.node(1).client().write(action, TIMEOUT)).result();
    }

    /** Its clock has any origin, and drifts. */
    private SimulatedClient newClient() {
        lives++;
        NodeClock clock = new NodeClock(
                cluster.time().now(),
                random.nextLong(-1_000_000 * SECOND, 1_000_000 * SECOND),
                1_000_000 + random.nextInt(-500, 501));
        return new SimulatedClient(cluster, "billing", clock, cluster.nodes());
    }

    // ---- hostile clients

    private void attack() {
        for (int i = 0; i < 3; i++) {
            createQueue("ledger-" + i);
            ledgers.add(new ClientLedger(cluster, newClient(), "ledger-" + i));
            hold(ledgers.getLast().client.calls, "lock-" + i);
        }
        hold(cluster.node(1 + random.nextInt(cluster.nodes().size())).client(), "lock-of-node");
        long epoch = state().appliedEpoch();
        Member victim = ledgers.getFirst().client.engine.self();
        UUID session =
                state().sessions().find(each -> each._2.owner().equals(victim)).get()._1;
        HostileClient.Kind[] kinds = HostileClient.Kind.values();
        HostileClient.Kind most = kinds[(int) (seed / 8 % kinds.length)];
        List<HostileClient> hostile = new ArrayList<>();
        // Unfinished frames cost no traffic after they have arrived, so only many of them exceed a budget.
        int alike = most == HostileClient.Kind.UNFINISHED_FRAME ? 96 : 24;
        for (int i = 0; i < alike + 6; i++) {
            hostile.add(
                    new HostileClient(cluster, i < alike ? most : kinds[random.nextInt(kinds.length)], () -> session));
        }
        faults += hostile.size();
        CompletableFuture<?> largeCalls = CompletableFuture.completedFuture(null);
        SimulatedClient honest = newClient();
        for (int step = 0; step < 24; step++) {
            if (step == 8) {
                Action put = new MapAction.PutAll(
                        HostileClient.MAP,
                        List.of(new byte[] {4}),
                        List.of(new byte[cluster.limits.payloadBytes() / 2]));
                largeCalls = honest.calls
                        .write(put, 2 * TIMEOUT)
                        .thenCompose(_ -> honest.calls.read(new Query.Browse(HostileClient.QUEUE, 0, 1), 2 * TIMEOUT));
            }
            cluster.time().runFor(SECOND / 8);
            checkBounds(hostile);
        }
        CompletableFuture<?> calls = largeCalls;
        await("[K4]", "the large calls of an honest client", 20, calls::isDone);
        require(
                !calls.isCompletedExceptionally(),
                "[K4]",
                () -> "a large call fails beside " + most + ": " + calls.exceptionNow());
        honest.kill(true);
        hostile.forEach(HostileClient::stop);
        renewing = false;
        require(state().appliedEpoch() == epoch, "[K4]", () -> most + " has caused an election");
        require(
                Objects.requireNonNull(state().queue(HostileClient.SECRET)).offered() == 0,
                "[K5]",
                () -> "a denied offer has taken effect");
        requireNoFailure("[K4]", most.toString());
    }

    private void hold(GridClient holder, String lock) {
        Result granted = cluster.await(holder.write(new LockAction.Acquire(lock, new UUID(0, 1), "", LEASE), TIMEOUT))
                .result();
        renew(holder, new LockAction.Renew(lock, ((Result.Locked) granted).token(), LEASE));
    }

    private void renew(GridClient holder, LockAction.Renew renewal) {
        cluster.time().at(cluster.time().now() + LEASE / 3, () -> {
            if (renewing) {
                var _ = holder.renew(renewal, LEASE / 2)
                        .whenComplete((done, error) -> cluster.monitor()
                                .require(
                                        !renewing || (error == null && done.flag()),
                                        "[K4]",
                                        () -> "the holder of " + renewal.lock() + " loses its lease: " + error));
                renew(holder, renewal);
            }
        });
    }

    /** The sums of the limits in {@link ClientLimits}, each with the one frame or response that may exceed it. */
    private void checkBounds(List<HostileClient> hostile) {
        ClientLimits limits = cluster.limits.clients();
        long call = cluster.limits.payloadBytes();
        long perClient = 2L * limits.smallFrameBytes() + (16 << 10) + limits.reserveBytes();
        long relay = limits.assemblyBytes() + 2 * call + 2 * limits.totalUnsentBytes() + limits.relayWindowBytes();
        long leader =
                cluster.nodes().size() * 2 * (2 * limits.relayWindowBytes() + call) + 2 * limits.totalUnsentBytes();
        for (SimulatedNode node : cluster.nodes()) {
            long bytes = ClientMemory.of(node).bytes;
            long clients = hostile.stream().filter(each -> each.uses(node)).count();
            long bound = relay + clients * perClient + (node.isLeader() ? leader : 0);
            require(bytes <= bound, "[K4]", () -> node + " holds " + bytes + " bytes for clients; allowed: " + bound);
        }
        // Results beyond the total limit stay for up to three seconds, at most one for each session.
        state().sessions()
                .values()
                .filter(session -> session.owner().isClient())
                .forEach(session -> {
                    long bytes = session.results().runs().stream()
                            .mapToLong(
                                    run -> run.result() instanceof Result.Previous previous && previous.value() != null
                                            ? previous.value().length
                                            : 0)
                            .sum();
                    require(
                            bytes <= limits.rememberedBytes() + call,
                            "[K4]",
                            () -> session.owner() + " keeps results of " + bytes + " bytes");
                });
    }

    private void requireNoFailure(String rule, String cause) {
        ledgers.forEach(ledger -> require(
                ledger.firstFailure().isEmpty(),
                rule,
                () -> "a call of " + ledger.client + " fails after " + cause + ": "
                        + ledger.firstFailure().orElseThrow()));
    }

    // ---- faults

    private void loseNode() {
        cluster.time().runFor(SECOND);
        ledgers.forEach(ClientLedger::takeLongestStallNanos);
        // Any four consecutive runs cover all cases.
        SimulatedNode lost = seed / 8 % 2 == 0
                ? cluster.awaitLeader()
                : ledgers.getFirst().client.relay();
        boolean freezes = seed / 16 % 2 == 0;
        faults++;
        if (freezes) {
            lost.pause();
        } else {
            lost.crash(random.nextBoolean() ? Loss.NONE : Loss.RANDOM);
        }
        // The frozen relay may outlast the sessions, and then forwards what it has read before.
        cluster.time().runFor(Plan.pick(random, 6, 12) * SECOND);
        for (ClientLedger ledger : ledgers) {
            long stall = ledger.takeLongestStallNanos();
            require(
                    stall <= 5 * SECOND,
                    "[K3]",
                    () -> "the calls of " + ledger.client + " stall for " + stall + " ns without " + lost);
        }
        lost.resume();
        cluster.startAll();
        cluster.time().runFor(3 * SECOND);
        requireNoFailure("[K3]", "the loss of " + lost);
    }

    private void disturbClients() {
        for (int round = 0; round < 6; round++) {
            for (ClientLedger ledger : ledgers) {
                SimulatedClient client = ledger.client;
                cluster.time().tryRunUntil(() -> !ledger.isIdle(), SECOND);
                cluster.time().runFor(random.nextLong(8_000_000)); // some of its calls are executed, but not answered
                faults++;
                long nanos = round == 0 ? 19 * SECOND : random.nextLong(4 * SECOND);
                switch (random.nextInt(round == 0 ? 2 : 4)) {
                    case 0 -> client.cutOff(nanos);
                    case 1 -> {
                        client.pause();
                        cluster.time().at(cluster.time().now() + nanos, client::resume);
                    }
                    default -> {
                        client.cutOff(random.nextBoolean() ? 0 : 7 * SECOND / 2);
                        client.setRights((use, _) -> use != ClientRights.Use.SEND);
                        cluster.time()
                                .at(cluster.time().now() + 4 * SECOND, () -> client.setRights(SimulatedClient.ALL));
                    }
                }
            }
            cluster.time().runFor((round == 0 ? 21 : 5) * SECOND);
        }
        ledgers.forEach(ClientLedger::stop);
        await("[K3]", "the end of all calls", 10, () -> ledgers.stream().allMatch(ClientLedger::isIdle));
        ledgers.forEach(ledger -> ledger.check(cluster.node(1)));
        cluster.monitor().check();
    }

    // ---- views and short lives

    private void checkViews() {
        SimulatedClient client = ledgers.getFirst().client;
        await("[K3]", "a relay", 10, client.calls::canServe);
        cluster.await(client.engine.follow(false, EMPTY, state().appliedIndex(), TIMEOUT));
        Runnable unfollow = client.engine.followLock(AWAITED);
        for (int change = 0; change < 8; change++) {
            write(new ElementAction.Pause(EMPTY, change % 2 == 0));
            Result.Locked lock = (Result.Locked) write(new LockAction.Acquire(AWAITED, new UUID(1, change), "", LEASE));
            if (random.nextInt(4) == 0) {
                client.cutOff(random.nextLong(4 * SECOND));
            }
            boolean isPaused = change % 2 == 0;
            await(
                    "[K6]",
                    "the views of " + client,
                    8,
                    () -> client.calls.catalog().queue(EMPTY) instanceof QueueProfile queue
                            && queue.isPaused() == isPaused
                            && client.locks.get(AWAITED) instanceof LockState held
                            && held.token() == lock.token());
            write(new LockAction.Release(AWAITED, lock.token()));
        }
        unfollow.run();
        ledgers.forEach(ledger -> ledger.client.kill(random.nextBoolean()));
    }

    private void checkShortLives(int count) {
        write(new LockAction.Acquire(AWAITED, new UUID(2, 0), "", LockAction.MAX_LEASE_NANOS));
        for (int done = 0; done < count; ) {
            List<SimulatedClient> group = Stream.generate(this::newClient)
                    .limit(Math.min(100, count - done))
                    .toList();
            List<CompletableFuture<?>> calls = new ArrayList<>();
            for (SimulatedClient client : group) {
                var _ = client.engine.followLock(AWAITED);
                calls.add(client.engine.follow(false, EMPTY, 1, TIMEOUT));
                calls.add(client.calls.write(
                        new LockAction.Await(
                                new LockAction.Acquire(AWAITED, new UUID(3, random.nextLong()), "", LEASE), true),
                        TIMEOUT));
                var _ = client.calls.receiveWaiting(
                        new DeliveryAction.Receive(EMPTY, 1, LEASE), 1_000 * SECOND, TIMEOUT);
            }
            await("[K3]", "the first calls", 10, () -> calls.stream().allMatch(CompletableFuture::isDone));
            if (done == 0) {
                checkIdle();
            }
            for (SimulatedClient client : group) {
                if (random.nextInt(3) == 0) {
                    var _ = client.engine.retire().thenRun(client.engine::close);
                } else {
                    client.kill(random.nextBoolean());
                }
            }
            done += group.size();
            cluster.time().runFor(SECOND);
        }
        await(
                "[K2]",
                "the end of all sessions",
                20,
                () -> state().sessions()
                        .values()
                        .forAll(session -> !session.owner().isClient()));
        cluster.time().runFor(SECOND);
        require(
                state().ended()
                        .values()
                        .forAll(ended -> cluster.nodes().stream()
                                .anyMatch(node -> node.is(new Member(node.id(), ended.storage())))),
                "[K2]",
                () -> "clients have left tombstones");
        LockState lock = Objects.requireNonNull(state().locks().get(AWAITED));
        require(lock.queue().isEmpty(), "[K2]", () -> "ended clients still wait for a lock: " + lock.queue());
        for (SimulatedNode node : cluster.nodes()) {
            Set<String> holders = ClientMemory.of(node).holders;
            require(holders.isEmpty(), "[K4]", () -> node + " still refers to clients in " + holders);
        }
    }

    /** Only the sessions of earlier clients may end meanwhile. */
    private void checkIdle() {
        cluster.time().runFor(SECOND);
        GridState before = state();
        cluster.time().runFor(7 * SECOND);
        long entries = state().appliedIndex() - before.appliedIndex();
        long ended = before.sessions().size() - state().sessions().size();
        require(
                entries <= ended + 1,
                "[K6]",
                () -> "idle clients have written " + entries + " entries, while " + ended + " sessions ended");
    }

    private GridState state() {
        return cluster.monitor().states.latest();
    }

    private void await(String rule, String what, long seconds, BooleanSupplier condition) {
        require(
                cluster.time().tryRunUntil(condition, seconds * SECOND),
                rule,
                () -> "timed out after " + seconds + " s: " + what + "; " + cluster.states());
    }

    private void require(boolean condition, String rule, Supplier<String> message) {
        cluster.monitor().require(condition, rule, message);
        cluster.monitor().check();
    }
}
