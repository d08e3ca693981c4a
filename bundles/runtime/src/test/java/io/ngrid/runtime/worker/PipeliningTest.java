package io.ngrid.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.testlog.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers whose acknowledgements stay in flight until the test completes them. */
class PipeliningTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration NEVER = Duration.ofHours(1);
    private static final Consumption.CloseTimeouts NO_WAIT =
            new Consumption.CloseTimeouts(Duration.ZERO, Duration.ZERO);

    private final FakeQueue orders = new FakeQueue();
    private final Workers<String> workers = new Workers<>();
    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> gate = new CompletableFuture<>();

    @AutoClose
    private final LogCapture log = LogCapture.start();

    @BeforeEach
    void delayAcks() {
        orders.delayAcks();
    }

    @AfterEach
    void close() {
        gate.complete(true);
        orders.completeAcks();
        workers.closeAll();
        until(() -> threads("").isEmpty());
    }

    private static List<Thread> threads(String role) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("ngrid-consumer-orders-" + role))
                .toList();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(LONG).until(condition);
    }

    private void consume(int prefetch) {
        consume(ConsumerSettings.DEFAULT.withPrefetch(prefetch), handled::add);
    }

    private void consume(ConsumerSettings settings, QueueListener<String> listener) {
        QueueConsumer consumer = QueueConsumer.start(orders.queue(), settings.withShutdownGrace(NEVER), listener);
        workers.add(consumer, "owner");
    }

    /** Waits until the worker holds these elements and can do nothing more. */
    private void awaitBlocked(String... leased) {
        until(() -> orders.leased().equals(List.of(leased))
                && orders.acksInFlight() > 0
                && threads("1").get(0).getState() == Thread.State.WAITING);
    }

    @Test
    void receivesOneElementButDoesNotHandleItBeforeTheAcknowledgementCompletes() {
        orders.offer("a", "b", "c");
        consume(0);
        awaitBlocked("a", "b");
        assertThat(handled).containsExactly("a");

        orders.completeAcks();
        until(() -> orders.log().size() == 3);
        assertThat(orders.log()).containsExactly("ack a", "ack b", "ack c");
    }

    @Test
    void handlesPrefetchedElementsUntilTooManyAcknowledgementsAreInFlight() {
        orders.offer("a", "b", "c", "d", "e", "f", "g");
        consume(2);
        awaitBlocked("a", "b", "c", "d", "e");
        assertThat(handled).containsExactly("a", "b", "c");
        assertThat(orders.acksInFlight()).isEqualTo(3);

        orders.completeAcks();
        until(() -> orders.log().size() == 7);
        assertThat(handled).containsExactly("a", "b", "c", "d", "e", "f", "g");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void retriesAndLogsFailedAcknowledgement(int prefetch) {
        orders.offer("a", "b");
        consume(prefetch);
        awaitBlocked("a", "b");
        until(() -> prefetch == 0 || orders.acksInFlight() == 2);
        synchronized (orders) { // so that no receive gets the failure
            orders.failNext(new OperationTimeoutException("outcome unknown: no answer"));
            orders.completeAcks();
        }
        until(() -> orders.log().size() == 2);
        assertThat(orders.log()).containsExactlyInAnyOrder("ack a", "ack b");
        assertThat(handled).containsExactly("a", "b");
        assertThat(log.text()).contains("cannot acknowledge an element, retrying: outcome unknown");
    }

    @Test
    void retriesFailedAcknowledgementWhileTheNextListenerRuns() {
        orders.offer("a", "b");
        consume(ConsumerSettings.DEFAULT.withPrefetch(2), element -> {
            handled.add(element);
            if (element.equals("b")) {
                gate.get();
            }
        });
        until(() -> handled.size() == 2);
        synchronized (orders) {
            orders.failNext(new NoQuorumException("not executed: no leader"));
            orders.completeAcks();
        }
        until(() -> orders.log().equals(List.of("ack a")));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void logsLeaseThatExpiredBeforeTheAcknowledgement(int prefetch) {
        orders.offer("a", "b");
        consume(prefetch);
        awaitBlocked("a", "b");
        synchronized (orders) {
            orders.expireLeases();
            orders.completeAcks();
        }
        until(() -> orders.log().size() == 2);
        assertThat(handled).containsExactly("a", "b", "a", "b");
        until(() -> log.text()
                .contains("sequence=1 attempt=1: cannot acknowledge the element because its lease has expired"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void extendsLeasesUntilTheAcknowledgementCompletes(int prefetch) {
        orders.offer("a", "b");
        consume(ConsumerSettings.DEFAULT.withPrefetch(prefetch).withLease(Duration.ofSeconds(1)), handled::add);
        awaitBlocked("a", "b");
        int before = orders.log().size();
        until(() -> orders.log().stream().skip(before).toList().containsAll(List.of("extend a", "extend b")));
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "2, true", "2, false"})
    void stopWaitsForAcknowledgementsInFlight(int prefetch, boolean close) throws Exception {
        orders.offer("a", "b");
        consume(prefetch);
        awaitBlocked("a", "b");
        until(() -> prefetch == 0 || orders.acksInFlight() == 2);

        CompletableFuture<List<String>> logAtStop = new CompletableFuture<>();
        Thread stopping = new Thread(() -> {
            if (close) {
                workers.closeAll();
            } else {
                workers.drain();
            }
            logAtStop.complete(orders.log());
        });
        stopping.start();
        until(() -> logAtStop.isDone() || stopping.getState() == Thread.State.TIMED_WAITING);
        synchronized (orders) {
            orders.failNext(new NoQuorumException("not executed: no leader"));
            orders.completeAcks();
        }
        assertThat(logAtStop.get()).containsExactlyInAnyOrder("ack a", prefetch == 0 ? "release b" : "ack b");
        assertThat(handled).hasSize(prefetch == 0 ? 1 : 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void closeDoesNotReportAnUnansweredAcknowledgementAsARunningListener(int prefetch) {
        orders.offer("a");
        QueueConsumer consumer = Consumption.start(
                orders.queue(), ConsumerSettings.DEFAULT.withPrefetch(prefetch), handled::add, NO_WAIT);
        until(() -> orders.acksInFlight() == 1);
        consumer.close();
        assertThat(threads(prefetch == 0 ? "1" : "ack")).hasSize(1);
        assertThat(log.text()).doesNotContain("still running");
    }

    @Test
    void closeReportsAListenerThatIsStillRunning() {
        orders.offer("a");
        QueueListener<String> listener = element -> {
            handled.add(element);
            gate.join();
        };
        QueueConsumer consumer = Consumption.start(orders.queue(), ConsumerSettings.DEFAULT, listener, NO_WAIT);
        until(() -> handled.size() == 1);
        consumer.close();
        assertThat(log.text()).contains("ngrid-consumer-orders-1 is still running after close");
    }

    @Test
    void pausedWorkerReceivesNothingWithItsAcknowledgement() {
        orders.completeAcks();
        orders.offer("a", "b");
        consume(ConsumerSettings.DEFAULT, element -> {
            handled.add(element);
            gate.get();
        });
        until(() -> handled.size() == 1);
        workers.pause();
        gate.complete(true);
        workers.drain();
        assertThat(orders.log()).containsExactly("ack a");
        assertThat(orders.ready()).containsExactly("b");
    }

    @Test
    void failedReceiveDoesNotAffectTheAcknowledgement() {
        orders.offer("a", "b");
        consume(ConsumerSettings.DEFAULT, element -> {
            if (element.equals("a")) {
                orders.failNext(new NoQuorumException("not executed: no leader"));
            }
        });
        awaitBlocked("a");
        orders.completeAcks();
        until(() -> orders.log().equals(List.of("ack a", "ack b")));
    }
}
