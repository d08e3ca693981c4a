package io.ngrid.amqp.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.VirtualLoop;
import io.ngrid.amqp.link.Dialect;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The window in virtual time. The test plays the dispatcher, the queue and the application. */
class PrefetchWindowTest implements PrefetchWindow.Held, PrefetchWindow.Source {
    private static final int CREDIT = 100;

    private final VirtualLoop loop = new VirtualLoop();
    private int untaken;
    private int taken;
    private boolean suspect;
    private long ready = 1_000_000;
    private long receipt;
    private long serverNanos;
    private int wakeUps;
    private int messageBytes;
    private PrefetchWindow window = window(Dialect.NGRID_JMS);

    private PrefetchWindow window(Dialect dialect) {
        return new PrefetchWindow(loop, dialect, this, this, () -> serverNanos, true, () -> wakeUps++);
    }

    @Override
    public int untaken() {
        return untaken;
    }

    @Override
    public int unfinished() {
        return untaken + taken;
    }

    @Override
    public long untakenBytes() {
        return (long) untaken * messageBytes;
    }

    @Override
    public boolean hasSuspect() {
        return suspect;
    }

    @Override
    public long readyCount() {
        return ready;
    }

    @Override
    public long lastReceipt() {
        return receipt;
    }

    /** Fills the window with a receive that takes some time, and returns the number of messages. */
    private int refill(long millis) {
        int count = (int) Math.min(ready, Math.min(CREDIT - untaken, window.room(false)));
        if (count > 0) {
            loop.advance(millis);
            count = window.received(++receipt) ? 1 : count;
            untaken += count;
            ready -= count;
        }
        return count;
    }

    private void handleAll(long millisEach) {
        while (untaken > 0) {
            loop.advance(millisEach);
            untaken--;
            window.reported(false);
        }
    }

    private void drain(int batches, long commitMillis, long handlerMillis) {
        for (int i = 0; i < batches; i++) {
            refill(commitMillis);
            handleAll(handlerMillis);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 49, 60, 250, 1500})
    void aQuickListenerGetsWholeBatchesHoweverSlowTheServerIs(int commitMillis) {
        drain(7, commitMillis, 1);
        assertThat(window.isBusy()).isFalse();
        assertThat(refill(commitMillis)).isEqualTo(CREDIT);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 60, 250})
    void aSlowListenerLeavesTheBacklogToOthers(int commitMillis) {
        drain(7, commitMillis, 1);
        drain(3, commitMillis, 50);
        assertThat(refill(commitMillis)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"1, 7", "50, 1"})
    void theTimeOfACommitIsNotTheApplications(int ownMillis, int mostPrefetched) {
        int most = 0;
        for (int i = 0; i < 100; i++) {
            refill(0);
            most = Math.max(most, untaken);
            loop.advance(ownMillis + 60);
            serverNanos += TimeUnit.MILLISECONDS.toNanos(60);
            untaken--;
            taken = 1;
            window.reported(true);
        }
        assertThat(most).isEqualTo(mostPrefetched);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "60, true"})
    void aSlowRefillWaitsBrieflyForTheCreditOfTheLastOne(int commitMillis, boolean waits) {
        drain(9, commitMillis, 0);
        refill(commitMillis);
        assertThat(window.room(false) == 0).isEqualTo(waits);
        loop.advance(50);
        assertThat(window.room(false)).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"0, 1000, 1000000", "1, 100, 100", "40, 100, 100"})
    void onlyAVeryQuickApplicationGetsMoreThanAHundredMessages(int handlerMillis, int least, int most) {
        drain(20, 1, 0);
        drain(30, 1, handlerMillis);
        assertThat(window.room(false)).isBetween(least, most);
    }

    @ParameterizedTest
    @CsvSource({"NGRID_JMS, 41943, true", "NGRID_JMS, 41944, false", "QPID_JMS, 41944, true"})
    void theFactoryGetsNothingWhileItHasFourMebibytes(Dialect dialect, int bytes, boolean getsMore) {
        window = window(dialect);
        drain(20, 1, 0);
        messageBytes = bytes;
        assertThat(refill(1)).isEqualTo(100);
        assertThat(window.room(false) > 0).isEqualTo(getsMore);
        assertThat(window.room(true)).isPositive();
    }

    @Test
    void aTrickleDoesNotEntitleAConsumerToTheNextBurst() {
        for (int i = 0; i < 50; i++) {
            ready = 1;
            drain(1, 300, 0);
        }
        ready = 100;
        assertThat(refill(300)).isEqualTo(1);
        assertThat(window.isBusy()).isTrue();
    }

    @Test
    void aConsumerBecomesBusyWithTimeAlone() {
        refill(1);
        assertThat(window.isBusy()).isFalse();
        loop.advance(50);
        assertThat(wakeUps).isEqualTo(1);
        assertThat(window.isBusy()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"QPID_JMS, 0, 9", "QPID_JMS, 1, 1", "NGRID_JMS, 0, 0"})
    void onlyAClientThatMayAcknowledgeInBatchesGetsMoreWithoutAReport(Dialect dialect, int otherReceives, int room) {
        window = window(dialect);
        ready = 81;
        refill(1);
        receipt += otherReceives;
        assertThat(window.room(false)).isZero();
        loop.advance(200);
        assertThat(window.room(false)).isEqualTo(room);
    }

    @Test
    void aSuspectMessageIsAloneUntilItsApplicationNeedsMore() {
        refill(1);
        suspect = true;
        untaken--;
        taken++;
        window.reported(true);
        loop.advance(4_999);
        assertThat(window.room(false)).isZero();
        assertThat(window.room(true)).isPositive();
        loop.advance(1);
        assertThat(window.room(false)).isPositive();
    }
}
