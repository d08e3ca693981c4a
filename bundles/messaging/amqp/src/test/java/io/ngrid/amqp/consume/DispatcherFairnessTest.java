package io.ngrid.amqp.consume;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DispatcherFairnessTest extends DispatcherFixture {
    private static final long BUSY_MILLIS = PrefetchWindow.BUSY.toMillis();

    @Test
    void idleConsumerKeepsItsPlaceAmongTheWaiters() {
        useJmsClient();
        grant(100);
        loop.advance(10_000);
        grant(200);
        assertThat(reader.inFlight()).isEqualTo("wait");
        assertThat(reader.lastCall().stop()).isNotDone();
    }

    @Test
    void busyConsumerLetsIdleOnesTakeEachElementFirst() {
        becomeBusy();
        for (int sequence = 2; sequence < 5; sequence++) {
            find(item(sequence));
            grant(100);
            loop.advance(BUSY_MILLIS - 1);
            assertThat(reader.inFlight()).isEqualTo("none");
            loop.advance(1);
            assertThat(reader.inFlight()).isEqualTo("poll");
            find(); // another consumer has taken the element
            assertThat(reader.inFlight()).isEqualTo("watch");
        }
    }

    @Test
    void busyConsumerGetsAnElementThatNoOtherHasTaken() {
        becomeBusy();
        find(item(2));
        loop.advance(BUSY_MILLIS);
        find(item(2));
        assertThat(client.received).containsExactly(1L, 2L);
    }

    @Test
    void consumerThatFinishesWhileWatchingCompetesAgain() {
        becomeBusy();
        decide(settler::ack);
        endStoppedCall();
        assertThat(reader.inFlight()).isEqualTo("wait");
    }

    @Test
    void consumerThatFinishesWhileYieldingCompetesImmediately() {
        becomeBusy();
        find(item(2));
        decide(settler::ack);
        assertThat(reader.inFlight()).isEqualTo("wait");
        loop.advance(BUSY_MILLIS);
        assertThat(reader.lastCall().stop()).isNotDone();
    }

    @Test
    void drainingConsumerDoesNotYield() {
        becomeBusy();
        find(item(2));
        drain(100);
        assertThat(reader.inFlight()).isEqualTo("poll");
    }

    @Test
    void closeEndsTheYield() {
        becomeBusy();
        find(item(2));
        var closed = dispatcher.close();
        loop.advance(0);
        assertThat(closed).isCompleted();
        loop.advance(BUSY_MILLIS);
        assertThat(reader.inFlight()).isEqualTo("none");
    }

    @Test
    void slowConsumerKeepsOneMessageOfABurst() {
        useJmsClient();
        grant(100);
        find(item(1));
        decide(settler::ack);
        applySettlements();
        loop.advance(1_000);
        assertThat(reader.lastCall().max()).isEqualTo(2);
        find(item(2), item(3));
        assertThat(node.settlements()).containsExactly("ACK 1", "RELEASE 3");
    }

    private void becomeBusy() {
        useJmsClient();
        grant(100);
        find(item(1));
        take();
        loop.advance(BUSY_MILLIS - 1);
        assertThat(reader.lastCall().stop()).isNotDone();
        loop.advance(1);
        endStoppedCall();
        assertThat(reader.inFlight()).isEqualTo("watch");
    }
}
