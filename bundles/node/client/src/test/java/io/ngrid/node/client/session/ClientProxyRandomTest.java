package io.ngrid.node.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.SizeLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * Runs random schedules in which leaders change, connections break, attempts are rejected, responses are delayed and
 * sessions expire. Every call must complete exactly once, by its deadline, and report its outcome correctly.
 */
class ClientProxyRandomTest {
    private static final long MILLI = 1_000_000;
    private static final int STEPS = 600;

    @Property(tries = 400)
    void H02_H34_everyCallCompletesByItsDeadlineWithCorrectOutcome(@ForAll long seed) {
        new Run(seed).play();
    }

    /** An error interrupts the proxy wherever it calls its environment, also while it recovers. */
    @Property(tries = 150)
    void D5_proxyRecoversFromOutOfMemoryError(@ForAll long seed) {
        Run run = new Run(seed);
        run.outOfMemoryPercent = 3;
        run.play();
    }

    @Example
    void timedOutPollIsRecoveredAfterALongBacklog() {
        new Run(-8246497761795818898L).play();
    }

    private static final class Run implements ClientProxy.Out, PendingCall.Owner {
        private final Random random;
        private final FakeCluster cluster;
        private final ClientProxy proxy;
        private final List<PendingCall<?>> calls = new ArrayList<>();
        private final Map<PendingCall<?>, Integer> completions = new LinkedHashMap<>();
        private final Map<PendingCall<?>, Long> completionTimes = new HashMap<>();
        private final Map<PendingCall<?>, Set<String>> issuedBefore = new HashMap<>();
        private final Map<String, Set<String>> sentAs = new HashMap<>();
        private final Map<Action, Set<String>> pollSentAs = new IdentityHashMap<>();
        private final Set<PendingCall<?>> cancelledByCaller = new HashSet<>();
        private final List<String> issued = new ArrayList<>();
        private final List<UUID> sessions = new ArrayList<>();
        private final int threads;
        private final Set<String> unclaimed = new HashSet<>();
        private boolean expired;
        private boolean recoversAll;
        private boolean connected;
        private long now;
        private long epoch;
        private int elements;
        private int outOfMemoryPercent;

        Run(long seed) {
            random = new Random(seed);
            cluster = new FakeCluster(random);
            threads = 1 + random.nextInt(40);
            now = random.nextBoolean() ? Long.MAX_VALUE - 3_000 * MILLI : random.nextLong();
            sessions.add(new UUID(1, 1));
            proxy = new ClientProxy(
                    sessions.get(0),
                    1,
                    SizeLimits.DEFAULT,
                    FlowLimits.of(NGridConfig.builder().nodeId("node").build(), SizeLimits.DEFAULT, true),
                    this,
                    now);
        }

        void play() {
            for (int step = 0; step < STEPS; step++) {
                try {
                    step();
                    advance(random.nextInt(20) * MILLI / 4);
                } catch (OutOfMemoryError e) {
                    recover();
                }
            }
            boolean losesResults = outOfMemoryPercent > 0;
            outOfMemoryPercent = 0;
            boolean heal = random.nextBoolean();
            for (int i = 0; i < 3_000; i++) {
                if (heal && i == 1_500) { // all deadlines have passed; timed-out polls still need a response
                    cluster.rejectPercent = 0;
                }
                if (heal && !connected) {
                    connect(true);
                }
                exchangeMessages();
                while (heal && i >= 1_500 && cluster.requests.size() + cluster.responses.size() > 0) {
                    exchangeMessages(); // at the usual rate, a backlog of retries can outlast the run
                }
                advance(10 * MILLI);
            }
            assertThat(proxy.pendingCount()).as("[H02] pending calls").isZero();
            cluster.drain();
            recoversAll = heal && !expired && !losesResults;
            check();
        }

        private void recover() {
            try {
                proxy.recover(now);
                connect(random.nextBoolean());
            } catch (OutOfMemoryError e) {
                recover();
            }
        }

        private void allocate() {
            if (outOfMemoryPercent > 0 && random.nextInt(100) < outOfMemoryPercent) {
                throw new OutOfMemoryError("planned");
            }
        }

        private void step() {
            int kind = random.nextInt(100);
            if (kind < 30) {
                submit();
            } else if (kind < 85) {
                exchangeMessages();
            } else if (kind < 88) {
                connect(random.nextBoolean());
            } else if (kind < 89) {
                disconnect(random.nextBoolean());
            } else if (kind < 93) {
                cluster.rejectPercent = random.nextInt(4) == 0 ? 60 : 0;
            } else if (kind < 95 && !calls.isEmpty()) {
                PendingCall<?> call = calls.get(random.nextInt(calls.size()));
                if (random.nextBoolean()) {
                    proxy.cancel(call, now);
                } else if (cancelFuture(call) && random.nextBoolean()) {
                    proxy.cancel(call, now);
                }
            } else if (kind < 96) {
                cluster.expireWakes();
            } else if (kind == 96 && random.nextInt(10) == 0) {
                expired = true;
                cluster.expire(sessions.get(sessions.size() - 1));
            } else if (kind == 97) {
                advance(random.nextInt(600) * MILLI);
            }
        }

        private boolean cancelFuture(PendingCall<?> call) {
            boolean wasCancelled = call.cancel(false);
            if (wasCancelled) {
                cancelledByCaller.add(call);
            }
            return wasCancelled;
        }

        private void exchangeMessages() {
            for (int i = random.nextInt(6); i >= 0; i--) {
                switch (random.nextInt(4)) {
                    case 0 -> cluster.handle();
                    case 1 -> cluster.commit();
                    case 2 -> cluster.wake();
                    default -> {
                        if (!cluster.responses.isEmpty()) {
                            proxy.onResponse(cluster.responses.poll(), now);
                        }
                    }
                }
            }
        }

        private void connect(boolean sameLeader) {
            disconnect(sameLeader);
            connected = true;
            proxy.onLeaderChange(new NodeId("n3"), epoch, "", now);
        }

        private void disconnect(boolean sameLeader) {
            if (sameLeader) {
                cluster.disconnect();
            } else {
                cluster.changeLeader();
                epoch++;
            }
            connected = false;
            if (random.nextBoolean()) {
                proxy.onLeaderChange(null, epoch, "no leader", now);
            }
        }

        private void submit() {
            long timeout = (20 + random.nextInt(3_000)) * MILLI;
            long wait = random.nextInt(3) == 0 ? random.nextInt(1_000) * MILLI : 0;
            PendingCall<?> call = switch (random.nextInt(5)) {
                case 0, 1 -> {
                    String element = "e" + ++elements;
                    if (wait == 0) {
                        issued.add(element);
                    }
                    yield new PendingWrite(
                            new QueueAction.Offer("q", List.of(element.getBytes(StandardCharsets.UTF_8))),
                            now,
                            wait,
                            timeout,
                            this);
                }
                case 2, 3 -> new PendingWrite(new QueueAction.Poll("q", 1), now, wait, timeout, this);
                default -> new PendingRead(new Query.QueueSize("q"), now, timeout, this);
            };
            calls.add(call);
            completions.put(call, 0);
            issuedBefore.put(call, new HashSet<>(issued));
            proxy.submit(call, now);
        }

        private void advance(long nanos) {
            long end = now + nanos;
            for (int ticks = 0; proxy.nextTickNanos() - end <= 0; ticks++) {
                assertThat(ticks).as("number of consecutive ticks").isLessThan(100_000);
                long next = proxy.nextTickNanos();
                now = next - now > 0 ? next : now;
                proxy.tick(now);
            }
            now = end;
        }

        // ---- invariants

        private void check() {
            Set<String> taken = new HashSet<>();
            for (PendingCall<?> call : calls) {
                assertThat(completions.get(call))
                        .as("[H02] completes exactly once")
                        .isEqualTo(1);
                long latest = call instanceof PendingWrite write && write.waits()
                        ? write.waitEnd() + 2 * write.timeoutNanos
                        : call.startNanos + call.timeoutNanos;
                assertThat(completionTimes.get(call) - latest)
                        .as("[H02] completes by its deadline")
                        .isLessThanOrEqualTo(0);
                Throwable error = call.handle((value, e) -> e).join();
                if (call instanceof PendingWrite write) {
                    if (write.action instanceof QueueAction.Offer offer) {
                        checkOffer(FakeCluster.text(offer.bodies().get(0)), write, error);
                    } else {
                        checkPoll(write, error, taken);
                    }
                } else if (call instanceof PendingRead read && error == null) {
                    checkRead(read);
                }
            }
            assertThat(cluster.polled.keySet())
                    .as("only consumed elements are returned")
                    .containsAll(taken);
            checkOrder();
        }

        private void checkOffer(String element, PendingWrite write, Throwable error) {
            boolean executed = cluster.executed.contains(element);
            if (error == null) {
                assertThat(executed)
                        .as("the result of offer " + element)
                        .isEqualTo(write.join().result().equals(new Result.Flag(true)));
            } else if (error instanceof NotExecutedException) {
                assertThat(executed)
                        .as("[S4] not executed: " + element + " " + error)
                        .isFalse();
            } else {
                assertThat(error)
                        .as("[S4] no other error")
                        .isInstanceOfAny(OutcomeUnknownException.class, CancellationException.class);
            }
            if (!write.waits()) {
                assertThat(sentAs.getOrDefault(element, Set.of()).size())
                        .as("[S3] one sequence for " + element)
                        .isLessThanOrEqualTo(1);
            }
        }

        /** Every consumed element reached its caller, or the caller was told that the outcome is unknown. */
        private void checkPoll(PendingWrite write, Throwable error, Set<String> taken) {
            Set<String> consumed = new HashSet<>();
            Set<String> names = pollSentAs.getOrDefault(write.action, Set.of());
            cluster.polled.forEach((element, name) -> {
                if (names.contains(name)) {
                    consumed.add(element);
                }
            });
            Set<String> returned = new HashSet<>();
            if (error == null) {
                write.join().bodies().forEach(body -> returned.add(FakeCluster.text(body)));
                assertThat(returned)
                        .as("[S3] returned elements equal consumed elements")
                        .isEqualTo(consumed);
            } else if (isDefinite(write, error)) {
                assertThat(consumed).as("[S4] not executed: " + error).isEmpty();
            } else if (error instanceof OperationTimeoutException && recoversAll) {
                assertThat(unclaimed).as("[S3] recovered after a timeout").containsAll(consumed);
            }
            assertThat(returned).as("delivered and unclaimed").noneMatch(unclaimed::contains);
            for (String element : returned) {
                assertThat(taken.add(element)).as("taken once").isTrue();
            }
        }

        private boolean isDefinite(PendingCall<?> call, Throwable error) {
            return error instanceof NotExecutedException
                    || (error instanceof CancellationException && !cancelledByCaller.contains(call));
        }

        /** Offers that did not wait took effect in the order in which they were issued. */
        private void checkOrder() {
            List<String> order = new ArrayList<>(cluster.executed);
            order.retainAll(new HashSet<>(issued));
            List<String> expected = new ArrayList<>(issued);
            expected.retainAll(new HashSet<>(order));
            assertThat(order).as("[S1] order").isEqualTo(expected);
        }

        /** A read sees every offer that was issued before it and succeeded. */
        private void checkRead(PendingRead read) {
            Set<String> expected = new HashSet<>(issuedBefore.get(read));
            expected.retainAll(cluster.executed);
            expected.removeIf(element -> !succeeded(element));
            assertThat(cluster.readSaw.get(read.id)).as("[L1] a read sees").containsAll(expected);
        }

        private boolean succeeded(String element) {
            return calls.stream()
                    .anyMatch(call -> call instanceof PendingWrite write
                            && write.action instanceof QueueAction.Offer offer
                            && FakeCluster.text(offer.bodies().get(0)).equals(element)
                            && !write.isCompletedExceptionally());
        }

        // ---- the proxy's environment

        @Override
        public void send(Request request) {
            allocate();
            if (request instanceof Request.Write write && write.action() instanceof QueueAction.Offer offer) {
                sentAs.computeIfAbsent(FakeCluster.text(offer.bodies().get(0)), e -> new HashSet<>())
                        .add(write.session() + ":" + write.sequence());
            }
            if (request instanceof Request.Write write && write.action() instanceof QueueAction.Poll) {
                pollSentAs
                        .computeIfAbsent(write.action(), a -> new HashSet<>())
                        .add(write.session() + ":" + write.sequence());
            }
            if (connected) {
                cluster.requests.add(request);
            }
        }

        @Override
        public void complete(Runnable completion) {
            allocate();
            completion.run();
        }

        @Override
        public void measured(boolean write, long nanos, long at) {
            allocate();
        }

        @Override
        public UUID newSession() {
            allocate();
            sessions.add(new UUID(1, sessions.size() + 1));
            return sessions.get(sessions.size() - 1);
        }

        @Override
        public void onCompleted(PendingCall<?> call) {
            completions.merge(call, 1, Integer::sum);
            completionTimes.put(call, now);
        }

        @Override
        public void onCancelled(PendingCall<?> call) {}

        @Override
        public void onUnclaimed(QueueAction.Poll poll, GridClient.WriteResult done) {
            done.bodies()
                    .forEach(body -> assertThat(unclaimed.add(FakeCluster.text(body)))
                            .as("unclaimed once")
                            .isTrue());
        }

        @Override
        public long thread() {
            return random.nextInt(threads);
        }
    }
}
