package io.ngrid.amqp.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.consume.ReadResult.Fate;
import org.junit.jupiter.api.Test;

class DispatcherGroupsTest extends DispatcherFixture {
    @Test
    void clientThatAcknowledgesEachMessageGetsNoFollowers() {
        receiveFirstOfGroup();
        for (int sequence = 2; sequence < 6; sequence++) {
            loop.advance(199);
            decide(settler::ack);
            applySettlements();
            find(item(sequence, "a", Fate.SEND));
        }
        assertThat(reader.followerWatches).isZero();
        assertThat(reader.lastCall().stop()).isNotDone();
    }

    @Test
    void clientThatDelaysItsAcknowledgementGetsAFollowerOnceThereIsOne() {
        receiveFirstOfGroup();
        loop.advance(200);
        assertThat(reader.followerWatches).isOne();
        assertThat(reader.lastCall().stop()).isNotDone();
        reader.follower.complete(true);
        loop.advance(0);
        endStoppedCall();
        assertThat(reader.inFlight()).isEqualTo("follow");
    }

    @Test
    void transactionGetsFollowersUntilThereAreNone() {
        followInTransaction();
        find(item(2, "a", Fate.SEND));
        assertThat(reader.inFlight()).isEqualTo("follow");
        find();
        assertThat(reader.inFlight()).isEqualTo("wait");
        assertThat(client.received).containsExactly(1L, 2L);
    }

    @Test
    void drainLooksForFollowersBeforeItEnds() {
        receiveFirstOfGroup();
        drain(5);
        endStoppedCall();
        assertThat(reader.inFlight()).isEqualTo("follow");
        find();
        assertThat(reader.inFlight()).isEqualTo("poll");
    }

    @Test
    void followerInFlightDoesNotOvertakeAReturnedMessage() {
        followInTransaction();
        decide(settler::release);
        find(item(2, "a", Fate.SEND));
        applySettlements();
        assertThat(client.received).containsExactly(1L);
        assertThat(node.settlements()).containsExactly("RELEASE 1", "RELEASE 2");
    }

    @Test
    void unwantedFollowerEndsThePrefetchOfItsGroup() {
        followInTransaction();
        find(item(2, "a", Fate.RELEASE), item(3, "a", Fate.SEND));
        applySettlements();
        assertThat(node.settlements()).containsExactly("RELEASE 2", "RELEASE 3");
        assertThat(reader.inFlight()).isEqualTo("wait");
    }

    @Test
    void returnedGroupDoesNotDelayAnother() {
        grant(5);
        find(item(1, "a", Fate.RELEASE), item(2, "b", Fate.SEND));
        assertThat(client.received).containsExactly(2L);
    }

    private void receiveFirstOfGroup() {
        grant(10);
        find(item(1, "a", Fate.SEND));
    }

    private void followInTransaction() {
        receiveFirstOfGroup();
        take();
        endStoppedCall();
        assertThat(reader.inFlight()).isEqualTo("follow");
    }
}
