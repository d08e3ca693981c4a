package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;

/** The objects that a {@link Case} works with. Its cluster has no queues, topics or maps at first. */
abstract class Contract {
    /** A wait, lease or delay that does not end during a test. */
    static final Duration HOUR = Duration.ofHours(1);

    /** A wait, lease or delay that a test lets end. */
    static final Duration BRIEF = Duration.ofMillis(5);

    final CallRecorder calls = new CallRecorder();
    Handle handle;
    NGridNode node;

    /** Another node of the cluster, except for a test node, which is alone. Its calls are not recorded. */
    NGridNode peer;

    /** The name of the following three objects, and the prefix of all other names. */
    String name;

    DistributedQueue<String> queue;
    DistributedTopic<String> topic;
    DistributedMap<String, String> map;
    private Subject subject;

    final void open(Nodes nodes, Handle kind, Container container) {
        handle = kind;
        name = nodes.newName();
        subject = nodes.subject(kind, container);
        peer = nodes.subject(kind == Handle.TEST_NODE ? kind : Handle.PLAIN, nodes.follower)
                .node();
        subject.node().catchUp();

        node = calls.recording(subject.node());
        queue = queue(name);
        topic = calls.recording(subject.topic(name));
        map = map(name, Codecs.string());
    }

    final DistributedQueue<String> queue(String named) {
        return calls.recording(subject.queue(named));
    }

    final <E> DistributedQueue<E> queue(QueueSettings settings, Codec<E> codec) {
        return calls.recording(subject.queue(settings, codec));
    }

    final DistributedQueue<String> bounded(int capacity) {
        return queue(QueueSettings.of(name + "-bounded", "string").withCapacity(capacity), Codecs.string());
    }

    final <V> DistributedMap<String, V> map(String named, Codec<V> values) {
        return calls.recording(subject.map(named, values));
    }

    /** Leases the ready elements of {@link #queue}. */
    final List<Delivery<String>> receive() throws InterruptedException {
        return queue.receive(10, Duration.ZERO, HOUR);
    }

    static OfferOptions dedup(String key) {
        return OfferOptions.NONE.withDeduplicationKey(key);
    }

    /** Waits for the effect of a {@link #BRIEF} lease, delay or time to live. */
    final void afterExpiry(ThrowingRunnable assertion) {
        subject.letTimePass();
        await().untilAsserted(assertion);
    }

    /** Polls more often than the default, which would dominate the time of the suite. */
    static ConditionFactory await() {
        return Awaitility.await().pollDelay(Duration.ZERO).pollInterval(BRIEF);
    }

    /** Starts a call on a new thread, and returns once that thread waits. */
    static <T> Future<T> blocked(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        await().until(() -> thread.getState() != Thread.State.RUNNABLE);
        assertThat(task).isNotDone();
        return task;
    }

    static void assertAllThrow(Class<? extends Throwable> type, ThrowingCallable... calls) {
        for (int i = 0; i < calls.length; i++) {
            assertThatThrownBy(calls[i], "call %d", i + 1).isInstanceOf(type);
        }
    }

    static void assertInterruptible(ThrowingCallable... calls) {
        for (ThrowingCallable call : calls) {
            Thread.currentThread().interrupt();
            Throwable thrown = catchThrowable(call);
            assertThat(Thread.interrupted()).as("the interrupt status").isFalse();
            assertThat(thrown).isInstanceOf(InterruptedException.class);
        }
    }
}
