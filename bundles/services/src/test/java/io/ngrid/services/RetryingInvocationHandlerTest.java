package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapPosition;
import io.ngrid.api.MapSubscription;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import io.ngrid.testkit.Timeouts;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RetryingInvocationHandlerTest {
    private static final Duration SHORT = Duration.ofMillis(50);
    private static final Duration LONG = Timeouts.HANG;

    private final CurrentNode nodes = new CurrentNode();
    private final DistributedQueue<String> queue = proxy(DistributedQueue.class);
    private final DistributedMap<String, String> map = proxy(DistributedMap.class);

    @SuppressWarnings("unchecked")
    private <T> T proxy(Class<?> type) {
        return (T) Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                new RetryingInvocationHandler(FakeNode.target(type), nodes));
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    private static FakeNode answering(Object answer) {
        return new FakeNode((method, args) -> answer);
    }

    private static FakeNode closed() {
        return new FakeNode((method, args) -> {
            throw new NodeClosedException("node-1 is closed");
        });
    }

    @Test
    void forwardsCallToNode() {
        nodes.bind(answering(true), LONG);

        assertThat(queue.offer("a")).isTrue();
        assertThat(queue.name()).isEqualTo("orders");
        assertThat(Set.of(queue)).contains(queue);
    }

    @Test
    void H50_callWaitsWhileNodeIsReplaced() throws Exception {
        FakeNode first = answering("a");
        nodes.bind(first, LONG);
        nodes.unbind(first);

        FutureTask<String> poll = start(queue::poll);
        awaitWaiting(poll);
        nodes.bind(answering("b"), LONG);

        assertThat(poll.get()).isEqualTo("b");
    }

    @Test
    void H50_retriesUnexecutedCallOnNextNode() throws Exception {
        FakeNode closing = closed();
        nodes.bind(closing, LONG);

        FutureTask<Boolean> offer = start(() -> queue.offer("a"));
        awaitWaiting(offer);
        nodes.unbind(closing);
        FakeNode next = answering(true);
        nodes.bind(next, LONG);

        assertThat(offer.get()).isTrue();
        assertThat(closing.calls).containsExactly("offer(a)");
        assertThat(next.calls).containsExactly("offer(a)");
    }

    /** Only each attempt is bounded, so it does not matter how long the call has already waited. */
    @ParameterizedTest
    @ValueSource(strings = {"take", "put"})
    void H50_takeAndPutSurviveNodeRestart(String name) throws Exception {
        Duration timeout = Duration.ofSeconds(1);
        CountDownLatch closeSignal = new CountDownLatch(1);
        FakeNode closing = new FakeNode((method, args) -> {
            closeSignal.await();
            throw new NodeClosedException("node-1 is closed");
        });
        nodes.bind(closing, timeout);
        FutureTask<String> call = start(() -> {
            if (name.equals("take")) {
                return queue.take();
            }
            queue.put("a");
            return "a";
        });
        Awaitility.await().pollDelay(timeout.plusMillis(100)).atMost(LONG).until(() -> !closing.calls.isEmpty());
        nodes.unbind(closing);
        FakeNode longTimeoutNode =
                closed(); // its timeout bounds the wait for the next node, however late this thread runs
        nodes.bind(longTimeoutNode, LONG);
        nodes.unbind(longTimeoutNode);
        closeSignal.countDown();
        awaitWaiting(call);
        nodes.bind(answering(name.equals("take") ? "a" : null), timeout);

        assertThat(call.get()).isEqualTo("a");
    }

    @Test
    void mapListenerResumesAtItsPositionOnNextNode() {
        FakeNode first = answering(new FakeSubscription(7));
        nodes.bind(first, LONG);
        try (MapSubscription subscription = map.addListener((key, value, index) -> {})) {
            assertThat(subscription.index()).isEqualTo(7);
            nodes.unbind(first);
            List<Object> after = Collections.synchronizedList(new ArrayList<>());
            nodes.bind(
                    new FakeNode((method, args) -> {
                        if (method.equals("sizeAsLong")) {
                            return 0L;
                        }
                        after.add(args[1]);
                        return new FakeSubscription(9);
                    }),
                    LONG);
            Awaitility.await().atMost(LONG).until(() -> subscription.index() == 9);
            assertThat(after).containsExactly(new FakeSubscription(7).position());
        }
    }

    private record FakeSubscription(long index) implements MapSubscription {
        @Override
        public MapPosition position() {
            return new MapPosition(new UUID(1, 1), index);
        }

        @Override
        public boolean awaitTermination(Duration timeout) {
            return true;
        }

        @Override
        public void close() {}
    }

    @Test
    void ttlIsNotTreatedAsTimeout() {
        nodes.bind(new FakeNode((method, args) -> "for " + args[2]), LONG);
        assertThat(map.put("k", "v", Duration.ofDays(1))).isEqualTo("for PT24H");
    }

    @Test
    void H34_doesNotRetryUnknownOutcome() {
        FakeNode node = new FakeNode((method, args) -> {
            throw new OutcomeUnknownException("sent, no answer");
        });
        nodes.bind(node, LONG);

        assertThatThrownBy(() -> queue.offer("a")).isInstanceOf(OutcomeUnknownException.class);
        assertThat(node.calls).hasSize(1);
    }

    /** Part of the call may have been executed on the node that closed. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "addAll",
                "drainTo",
                "forEach",
                "removeIf",
                "putAll",
                "replaceAll",
                "keySet.forEach",
                "keySet.removeIf",
                "keySet.removeAll",
                "keySet.retainAll"
            })
    void H34_doesNotRetryBulkOperations(String name) {
        FakeNode next = answering(null);
        FakeNode closing = new FakeNode((method, args) -> {
            if (method.equals("keySet")) {
                return keysOfClosing(next);
            }
            throw replacedBy(next);
        });
        nodes.bind(closing, LONG);
        Map<String, Runnable> calls = Map.of(
                "addAll", () -> queue.addAll(List.of("a", "b")),
                "drainTo", () -> queue.drainTo(new ArrayList<>()),
                "forEach", () -> queue.forEach(element -> {}),
                "removeIf", () -> queue.removeIf(element -> true),
                "putAll", () -> map.putAll(Map.of("a", "b")),
                "replaceAll", () -> map.replaceAll((key, value) -> value),
                "keySet.forEach", () -> map.keySet().forEach(key -> {}),
                "keySet.removeIf", () -> map.keySet().removeIf(key -> true),
                "keySet.removeAll", () -> map.keySet().removeAll(List.of("a", "b")),
                "keySet.retainAll", () -> map.keySet().retainAll(List.of("a", "b")));

        assertThatThrownBy(calls.get(name)::run).isInstanceOf(NodeClosedException.class);
        assertThat(next.calls).isEmpty();
    }

    private NodeClosedException replacedBy(FakeNode next) {
        nodes.bind(next, LONG);
        return new NodeClosedException("node-1 is closed");
    }

    @SuppressWarnings("unchecked")
    private Set<String> keysOfClosing(FakeNode next) {
        return (Set<String>) Proxy.newProxyInstance(
                Set.class.getClassLoader(), new Class<?>[] {Set.class}, (proxy, method, args) -> {
                    throw replacedBy(next);
                });
    }

    @Test
    void H02_callWithoutNodeFailsAtItsTimeout() {
        assertThatThrownBy(() -> queue.offer("a", SHORT))
                .isInstanceOf(NodeClosedException.class)
                .hasMessageStartingWith("no NGrid node is running here: waited")
                .hasMessageContaining("io.ngrid.node");
        assertThatThrownBy(() -> queue.poll(50, TimeUnit.MILLISECONDS)).isInstanceOf(NodeClosedException.class);
    }

    @Test
    void H02_untimedCallFailsAtOperationTimeoutOfLastNode() {
        FakeNode node = answering(true);
        nodes.bind(node, SHORT);
        nodes.unbind(node);

        assertThatThrownBy(() -> queue.offer("a")).isInstanceOf(NodeClosedException.class);
        assertThatThrownBy(() -> queue.put("a")).isInstanceOf(NodeClosedException.class);
    }

    @Test
    void nextNodeReceivesRemainingTimeout() throws Exception {
        List<Duration> timeouts = new ArrayList<>();
        FutureTask<String> poll = start(() -> queue.poll(LONG));
        awaitWaiting(poll);
        nodes.bind(
                new FakeNode((method, args) -> {
                    timeouts.add((Duration) args[0]);
                    return "a";
                }),
                LONG);

        assertThat(poll.get()).isEqualTo("a");
        assertThat(timeouts.get(0)).isLessThan(LONG).isPositive();
    }

    @Test
    void interruptAbortsInterruptibleCall() throws Exception {
        FutureTask<Boolean> put = new FutureTask<>(() -> queue.offer("a", LONG));
        Thread thread = thread(put);
        awaitWaiting(put);
        thread.interrupt();

        assertThatThrownBy(() -> put.get()).hasCauseInstanceOf(InterruptedException.class);
    }

    @Test
    void uninterruptibleCallPreservesInterruptStatus() throws Exception {
        FutureTask<Boolean> offer = new FutureTask<>(
                () -> queue.offer("a") && Thread.currentThread().isInterrupted());
        Thread thread = thread(offer);
        awaitWaiting(offer);
        thread.interrupt();
        nodes.bind(answering(true), LONG);

        assertThat(offer.get()).isTrue();
    }

    @Test
    void localReadNeverWaits() {
        assertThatThrownBy(() -> map.getLocal("k")).isInstanceOf(NodeClosedException.class);
    }

    @Test
    void mapViewSurvivesNodeRestart() {
        FakeNode first = answering(Set.of("a"));
        nodes.bind(first, LONG);
        Set<String> keys = map.keySet();
        assertThat(keys).containsExactly("a");

        nodes.unbind(first);
        nodes.bind(answering(Set.of("b")), LONG);

        assertThat(keys).containsExactly("b").isEqualTo(Set.of("b"));
    }

    @Test
    void deferredCallsKeepTheirOrder() throws Exception {
        FakeNode closing = new FakeNode(
                (method, args) -> CompletableFuture.failedFuture(new NodeClosedException("node-1 is closed")));
        nodes.bind(closing, LONG);
        CompletableFuture<Boolean> a = queue.offerAsync("a"); // in flight when the node closes
        nodes.unbind(closing);
        CompletableFuture<Boolean> b = queue.offerAsync("b");
        CompletableFuture<Boolean> c = queue.offerAsync("c");
        CompletableFuture<Boolean> cancelled = queue.offerAsync("d");
        cancelled.cancel(false);

        FakeNode next = new FakeNode((method, args) -> CompletableFuture.completedFuture(true));
        nodes.bind(next, LONG);

        assertThat(a.get()).isTrue();
        assertThat(b.get()).isTrue();
        assertThat(c.get()).isTrue();
        assertThat(next.calls).containsExactly("offerAsync(a)", "offerAsync(b)", "offerAsync(c)");
    }

    @Test
    void blockingCallFollowsEarlierAsyncCalls() throws Exception {
        FutureTask<Boolean> offer = start(() -> {
            queue.offerAsync("a");
            return queue.offer("b");
        });
        awaitWaiting(offer);
        FakeNode node =
                new FakeNode((method, args) -> method.equals("offer") ? true : CompletableFuture.completedFuture(true));
        nodes.bind(node, LONG);

        assertThat(offer.get()).isTrue();
        assertThat(node.calls).containsExactly("offerAsync(a)", "offer(b)");
    }

    @Test
    void H02_asyncCallFailsAtOperationTimeout() {
        FakeNode node = answering(true);
        nodes.bind(node, SHORT);
        nodes.unbind(node);

        assertThatThrownBy(() -> queue.offerAsync("a").get())
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(NodeClosedException.class);
        assertThatThrownBy(() -> queue.offerAsync(null)).isInstanceOf(NullPointerException.class);
    }

    @Test
    void doesNotSpinOnClosedNodeThatStaysRegistered() {
        nodes.bind(closed(), SHORT);
        FakeNode alsoClosed = new FakeNode(
                (method, args) -> CompletableFuture.failedFuture(new NodeClosedException("node-1 is closed")));
        nodes.bind(alsoClosed, SHORT);

        CompletableFuture<Boolean> offer = queue.offerAsync("a");
        nodes.bind(alsoClosed, SHORT);

        assertThat(offer).failsWithin(LONG);
        assertThat(alsoClosed.calls.size()).isLessThan(4);
    }

    @Test
    @Tag("hosts")
    void deferredCallsAreBounded() throws Exception {
        for (int i = 0; i < CurrentNode.MAX_DEFERRED; i++) {
            queue.offerAsync("a");
        }

        assertThatThrownBy(() -> queue.offerAsync("b").get())
                .hasCauseInstanceOf(OverloadedException.class)
                .hasMessageContaining("not executed");

        nodes.bind(new FakeNode((method, args) -> CompletableFuture.completedFuture(true)), LONG);
        assertThat(queue.offerAsync("c").get()).isTrue();
    }

    /** The timer thread must not retain the class loader of the first caller. */
    @Test
    void timerDoesNotRetainCallersClassLoader() {
        ClassLoader consumer = new ClassLoader(null) {};
        Thread.currentThread().setContextClassLoader(consumer);
        try {
            queue.offerAsync("a");
        } finally {
            Thread.currentThread().setContextClassLoader(getClass().getClassLoader());
        }

        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().equals("ngrid-services-timer"))
                .isNotEmpty()
                .noneMatch(thread -> thread.getContextClassLoader() == consumer);
    }

    @Test
    void stoppingBundleFailsAllCalls() throws Exception {
        CompletableFuture<Boolean> async = queue.offerAsync("a");
        FutureTask<String> poll = start(() -> queue.poll(LONG));
        awaitWaiting(poll);
        nodes.close();

        assertThat(async).isCompletedExceptionally();
        assertThatThrownBy(() -> poll.get()).hasCauseInstanceOf(NodeClosedException.class);
    }

    private final List<Thread> threads = new ArrayList<>();

    private <T> FutureTask<T> start(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        thread(task);
        return task;
    }

    private Thread thread(FutureTask<?> task) {
        Thread thread = new Thread(task, "caller");
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
        return thread;
    }

    /** Waits until the most recently started thread is waiting for a node. */
    private void awaitWaiting(FutureTask<?> task) {
        Thread thread = threads.get(threads.size() - 1);
        Awaitility.await().atMost(LONG).until(() -> thread.getState() == Thread.State.TIMED_WAITING || task.isDone());
    }

    @Test
    void leasesAndDelaysAreNotTreatedAsTimeouts() throws Exception {
        List<List<Object>> seen = new ArrayList<>();
        nodes.bind(
                new FakeNode((method, args) -> {
                    seen.add(List.of(args));
                    return method.equals("receive") ? List.of() : true;
                }),
                LONG);

        queue.receive(3, SHORT, LONG);
        queue.offerDelayed("a", LONG);

        assertThat(seen.get(0).get(0)).isEqualTo(3);
        assertThat((Duration) seen.get(0).get(1)).isLessThanOrEqualTo(SHORT);
        assertThat(seen.get(0).get(2)).isEqualTo(LONG);
        assertThat(seen.get(1)).containsExactly("a", LONG);
    }

    /** Returns a delivery that logs its calls under the given node name. */
    private Delivery<String> delivery(String node, List<String> log) {
        return delivery((method, args) -> {
            log.add(node + " " + method);
            if (node.equals("first")) {
                throw new NodeClosedException("first is closed");
            }
            return method.endsWith("Async") ? CompletableFuture.completedFuture(null) : null;
        });
    }

    @SuppressWarnings("unchecked")
    private static Delivery<String> delivery(FakeNode.Answers answers) {
        return (Delivery<String>) Proxy.newProxyInstance(
                Delivery.class.getClassLoader(),
                new Class<?>[] {Delivery.class},
                (proxy, method, args) -> switch (method.getName()) {
                    case "element", "toString" -> "a";
                    default -> answers.answer(method.getName(), args);
                });
    }

    @Test
    void deliveryIsSettledOnNextNode() throws Exception {
        List<String> log = Collections.synchronizedList(new ArrayList<>());
        FakeNode first = new FakeNode((method, args) ->
                method.equals("receive") ? Optional.of(delivery("first", log)) : delivery("first", log));
        nodes.bind(first, LONG);
        Delivery<String> delivery = queue.receive(SHORT, LONG).orElseThrow();
        FutureTask<Void> ack = new FutureTask<>(delivery::ack, null);
        new Thread(ack).start();
        Awaitility.await().until(() -> log.contains("first ack"));
        nodes.unbind(first);
        nodes.bind(new FakeNode((method, args) -> delivery("second", log)), LONG);

        ack.get();
        delivery.nack(LONG);
        delivery.extendAsync(LONG).get();
        assertThat(delivery.element()).isEqualTo("a");
        assertThat(log).containsExactly("first ack", "second ack", "second nack", "second extendAsync");
    }
}
