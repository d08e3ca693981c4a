package io.ngrid.simulation;

import io.ngrid.simulation.check.Call;
import io.ngrid.simulation.check.History;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Clients on all nodes, each of which makes calls sequentially or in bursts. */
final class Workload {
    static final String MAP = "prices";

    private static final int MAX_BURST = 6;
    private static final int MAX_SERIES = 16;
    private static final int MAX_PAUSE_NANOS = 60_000;
    private static final int ANY = 100;
    private static final int OFFERS_AND_POLLS = 53;

    private final SimulatedCluster cluster;
    private final Plan plan;
    private final Recorder recorder;
    private final SplittableRandom random;
    private final CatalogWorkload catalog;
    private final InvalidCalls invalidCalls;
    private final List<Client> clients = new ArrayList<>();
    private final int burst;
    private final int maxSeries;
    private boolean stopped;

    Workload(SimulatedCluster cluster, Plan plan, Recorder recorder) {
        this.cluster = cluster;
        this.plan = plan;
        this.recorder = recorder;
        this.random = cluster.time().random().split();
        this.catalog = new CatalogWorkload(cluster);
        this.invalidCalls = new InvalidCalls(cluster);
        this.burst = plan.variations().contains(Variation.BURSTS) ? MAX_BURST : 1;
        this.maxSeries = plan.variations().contains(Variation.BUSY_CALLERS) ? MAX_SERIES : 1;
        for (int i = 0; i < plan.queues(); i++) {
            recorder.history().add(plan.queue(i));
        }
        recorder.history().addMap(MAP);
        for (SimulatedNode node : cluster.nodes()) {
            for (int i = 0; i < plan.callers(); i++) {
                clients.add(new Client(node, clients.size() + 1));
            }
        }
        cluster.onCrash(node -> clients.stream().filter(p -> p.node == node).forEach(Client::onCrash));
    }

    void start() {
        clients.forEach(Client::callLater);
    }

    /** Stops making calls. Calls in flight continue. */
    void stop() {
        stopped = true;
    }

    Caller caller(SimulatedNode node) {
        return new Caller(cluster, recorder, catalog, node, false);
    }

    /** Number of calls in flight. */
    int pending() {
        return clients.stream().mapToInt(client -> client.pending.size()).sum();
    }

    String key(int number) {
        return "key-" + number;
    }

    private Call.Operation operation(int kinds) {
        String queue = "orders-" + random.nextInt(plan.queues());
        String key = key(random.nextInt(plan.keys()));
        int kind = random.nextInt(kinds);
        if (kind < 30) {
            int count = random.nextInt(8) == 0 ? 1 + random.nextInt(6) : 1;
            return new Call.Offer(queue, values(count), random.nextInt(6) == 0);
        } else if (kind < 53) {
            return new Call.Poll(queue, random.nextInt(5) == 0 ? 1 + random.nextInt(8) : 1, random.nextInt(4) == 0);
        } else if (kind < 56) {
            return new Call.Peek(queue);
        } else if (kind < 59) {
            return new Call.Browse(
                    queue, random.nextInt(3) == 0 ? recorder.lastBrowsed(queue) : 0, 1 + random.nextInt(8));
        } else if (kind < 63) {
            return new Call.Size(queue);
        } else if (kind < 75) {
            return new Call.Put(MAP, key, recorder.newValue(), Call.Condition.ALWAYS, 0);
        } else if (kind < 79) {
            Call.Condition condition = random.nextBoolean() ? Call.Condition.ABSENT : Call.Condition.PRESENT;
            return new Call.Put(MAP, key, recorder.newValue(), condition, 0);
        } else if (kind < 83) {
            return new Call.Put(MAP, key, recorder.newValue(), Call.Condition.VERSION, recorder.seenVersion(key));
        } else if (kind < 86) {
            return new Call.Remove(MAP, key, random.nextBoolean() ? -1 : recorder.seenVersion(key));
        } else if (kind < 91) {
            return bulkOperation(queue, key);
        }
        return new Call.Get(MAP, key);
    }

    private List<Long> values(int count) {
        List<Long> values = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            values.add(recorder.newValue());
        }
        return values;
    }

    /** An operation on several keys or on a whole queue. */
    private Call.Operation bulkOperation(String queue, String key) {
        return switch (random.nextInt(10)) {
            case 0 -> new Call.Clear(queue);
            case 1 -> new Call.ClearMap(MAP);
            case 2, 3 -> {
                List<String> keys = IntStream.range(0, plan.keys())
                        .filter(i -> random.nextInt(3) > 0)
                        .mapToObj(this::key)
                        .toList();
                yield keys.isEmpty()
                        ? new Call.PutAll(MAP, List.of(key), values(1))
                        : new Call.PutAll(MAP, keys, values(keys.size()));
            }
            case 4, 5 -> new Call.MapSize(MAP);
            default -> new Call.Page(MAP, random.nextInt(4) == 0 ? key : "", 1 + random.nextInt(6));
        };
    }

    private final class Client {
        private final SimulatedNode node;
        private final Caller caller;
        private final List<CompletableFuture<?>> pending = new ArrayList<>();
        private final int number;
        private int initializedStart;
        private int seriesLeft;

        Client(SimulatedNode node, int number) {
            this.node = node;
            this.number = number;
            this.caller = new Caller(cluster, recorder, catalog, node, cluster.hasClients && number % 3 != 0);
        }

        void callLater() {
            long mean = plan.thinkNanos() * (1 + maxSeries) / 2;
            long wait = (long) (-Math.log(1 - random.nextDouble()) * mean);
            cluster.time().at(cluster.time().now() + wait, () -> {
                if (!stopped) {
                    seriesLeft = maxSeries > 1 ? random.nextInt(maxSeries) : 0;
                    int calls = burst > 1 ? 1 + random.nextInt(burst) : 1;
                    call(ANY);
                    for (int i = 1; i < calls; i++) {
                        // many concurrent calls on one key would make the checker's search explode
                        call(OFFERS_AND_POLLS);
                    }
                    callLater();
                }
            });
        }

        /** Makes the next call of a back-to-back series. */
        private void callAgain() {
            if (seriesLeft > 0 && !stopped) {
                seriesLeft--;
                long pause = random.nextInt(MAX_PAUSE_NANOS);
                cluster.time().at(cluster.time().now() + pause, () -> call(ANY));
            }
        }

        private void call(int kinds) {
            if (!node.isUp() || node.isPaused() || stopped) {
                return;
            }
            cluster.caller(number);
            if (initializedStart != node.starts() || random.nextInt(100) == 0) {
                initializedStart = node.starts();
                create();
            }
            if (random.nextInt(200) == 0) {
                invalidCalls.sendOne(node.client(), "orders-0", MAP, plan.operationTimeoutNanos());
            }
            if (pending.size() < Math.max(plan.depth(), burst)) {
                long timeout = random.nextInt(10) == 0
                        ? 1_000_000 + random.nextInt(300_000_000)
                        : plan.operationTimeoutNanos();
                long wait = random.nextInt(5_000) * 1_000_000L;
                CompletableFuture<?>[] holder = new CompletableFuture<?>[1];
                CompletableFuture<?> future = caller.call(operation(kinds), wait, timeout, () -> {
                    pending.remove(holder[0]);
                    callAgain();
                });
                holder[0] = future;
                if (!future.isDone()) {
                    pending.add(future);
                    maybeWithdraw(future);
                }
            }
        }

        /** Sometimes withdraws a call, as an interrupted thread does. */
        private void maybeWithdraw(CompletableFuture<?> future) {
            if (random.nextInt(20) == 0) {
                int starts = node.starts();
                long wait = random.nextInt(200) * 1_000_000L;
                cluster.time().at(cluster.time().now() + wait, () -> {
                    if (node.isUp() && node.starts() == starts && !node.isPaused()) {
                        caller.client().withdraw(future);
                    }
                });
            }
        }

        private void create() {
            for (History.Queue queue : recorder.history().queues()) {
                catalog.create(node.client(), queue, plan.operationTimeoutNanos());
            }
            catalog.createMap(node.client(), MAP, plan.operationTimeoutNanos());
        }

        /** Forgets the pending calls of a crashed node, which will never complete. */
        void onCrash() {
            pending.clear();
        }
    }
}
