package io.ngrid.amqp.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.consume.ReadResult.Fate;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.SenderSettleMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Credit, memory, failures and closing. */
class DispatcherTest extends DispatcherFixture {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 256})
    void readsAndSendsAsFarAsTheCreditAllows(int credit) {
        grant(0);
        assertThat(reader.inFlight()).isEqualTo("none");
        grant(credit);
        assertThat(reader.lastCall().max()).isEqualTo(credit);
        find(LongStream.range(0, credit).mapToObj(DispatcherFixture::item).toArray(ReadResult.Item[]::new));
        assertThat(client.received).hasSize(credit).isSorted();
        assertThat(reader.inFlight()).isEqualTo("none");
    }

    @Test
    void creditThatIsWithdrawnDuringAReadReturnsTheExcess() {
        grant(3);
        grant(1);
        find(item(1), item(2), item(3));
        assertThat(client.received).containsExactly(1L);
        assertThat(node.settlements()).containsExactly("RELEASE 2", "RELEASE 3");
    }

    @Test
    void nextReadWaitsForReturnsButNotForAcknowledgements() {
        grant(2);
        find(item(1), item(2));
        decide(settler::ack);
        grant(1);
        find(item(3));
        decide(settler::release);
        grant(1);
        assertThat(reader.inFlight()).isEqualTo("none");
        applySettlements();
        assertThat(reader.inFlight()).isEqualTo("wait");
    }

    @Test
    void pausedConsumerReturnsWhatItsLastReadHasLeased() {
        grant(2);
        paused = true;
        grant(2);
        assertThat(reader.lastCall().stop()).isDone();
        find(item(1));
        applySettlements();
        assertThat(node.settlements()).containsExactly("RELEASE 1");
        assertThat(reader.inFlight()).isEqualTo("none");
    }

    @Test
    void fullSocketDelaysMessagesAndReads() {
        grant(5);
        client.writable = false;
        find(item(1), item(2));
        grant(6);
        assertThat(dispatcher.blocked()).isEqualTo("the client does not read");
        assertThat(client.socketListeners).hasSize(1);
        assertThat(reader.inFlight()).isEqualTo("none");

        client.resumeReading();
        loop.advance(0);
        assertThat(client.received).containsExactly(1L, 2L);
        assertThat(reader.inFlight()).isEqualTo("wait");
    }

    @Test
    void memoryShortageReturnsUnsentMessagesAndLimitsReadsToOne() {
        grant(5);
        client.writable = false;
        client.hasMemory = false;
        find(item(1));
        assertThat(node.settlements()).containsExactly("RELEASE 1");
        client.resumeReading();
        applySettlements();
        assertThat(reader.lastCall().max()).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {(8 << 20) - 1, 8 << 20})
    void readIsCutOffAtEightMebibytes(int size) {
        grant(2);
        find(new ReadResult.Item(Fate.SEND, ScriptedClient.message(1, size), Stubs.delivery(1, null)), item(2));
        assertThat(node.settlements()).isEqualTo(size < 8 << 20 ? List.of() : List.of("RELEASE 2"));
    }

    @Test
    void unwantedElementsAreSettledWithoutBeingSent() {
        grant(4);
        find(item(1, null, Fate.DISCARD), item(2, null, Fate.EXPIRE), item(3, null, Fate.RELEASE), item(4));
        assertThat(node.settlements()).containsExactly("ACK 1", "EXPIRE 2", "RELEASE 3");
        assertThat(client.received).containsExactly(4L);
    }

    @Test
    void browsedMessageHasNoLease() {
        grant(1);
        find(new ReadResult.Item(Fate.SEND, ScriptedClient.message(1, 16), null));
        assertThat(client.received).containsExactly(1L);
        assertThat(leases.size()).isZero();
    }

    @Test
    void presettledMessageIsSentAfterItsAcknowledgementUnlessItsLeaseHadEnded() {
        client.settleMode = SenderSettleMode.SETTLED;
        grant(5);
        find(item(1), item(2));
        assertThat(client.received).isEmpty();
        assertThat(reader.inFlight()).isEqualTo("none");
        node.lastCall().results().complete(List.of(ScriptedNode.LEASE_ENDED, ScriptedNode.APPLIED));
        loop.advance(0);
        assertThat(client.received).containsExactly(2L);
    }

    @Test
    void failedReadIsReportedAndRepeatedAfterAPause() {
        node.verification = CompletableFuture.failedFuture(new OverloadedException("busy"));
        grant(2);
        failRead(new OutcomeUnknownException("no answer"));
        loop.advance(499);
        assertThat(reader.inFlight()).isEqualTo("none");
        assertThat(dispatcher.blocked()).isEqualTo("no answer");
        loop.advance(1);
        find(item(1));
        assertThat(dispatcher.blocked()).isEmpty();
        assertThat(client.refusals).isEmpty();
    }

    @Test
    void deletedQueueEndsTheLink() {
        Refusal deleted = new Refusal(AmqpError.RESOURCE_DELETED, "deleted");
        node.verification = CompletableFuture.failedFuture(deleted);
        grant(1);
        failRead(new OutcomeUnknownException("no answer"));
        assertThat(client.refusals).containsExactly(deleted);
    }

    @Test
    void unexpectedFailureEndsTheLink() {
        grant(1);
        failRead(new IllegalStateException("broken"));
        assertThat(client.refusals).extracting(Refusal::condition).containsExactly(AmqpError.INTERNAL_ERROR);
    }

    @Test
    void closeWaitsForTheReadInFlightAndReturnsItsMessages() {
        grant(2);
        var closed = dispatcher.close();
        assertThat(reader.lastCall().stop()).isDone();
        assertThat(closed).isNotDone();
        find(item(1), item(2));
        applySettlements();
        assertThat(closed).isCompleted();
        assertThat(node.settlements()).containsExactly("RELEASE 1", "RELEASE 2");
        assertThat(reader.inFlight()).isEqualTo("none");
    }

    @Test
    void closeIgnoresTheFailureOfTheReadInFlight() {
        grant(1);
        var closed = dispatcher.close();
        failRead(new IllegalStateException("broken"));
        assertThat(closed).isCompleted();
        assertThat(client.refusals).isEmpty();
    }

    @Test
    void closeReturnsUnsentMessagesAndFreesTheirMemory() {
        grant(1);
        client.writable = false;
        find(item(1));
        assertThat(client.bufferedBytes).isPositive();
        assertThat(dispatcher.close()).isCompleted();
        applySettlements();
        assertThat(node.settlements()).containsExactly("RELEASE 1");
        assertThat(client.bufferedBytes).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void eachLeasedMessageIsSentInOrderOrReturnedWhateverTheOrderOfEvents(int seed) {
        Random random = new Random(seed);
        if (seed % 2 == 0) {
            useJmsClient();
        }
        List<Long> leased = new ArrayList<>();
        for (int step = 0; step < 1_000; step++) {
            switch (random.nextInt(10)) {
                case 0 -> grant(random.nextInt(10));
                case 1 -> drain(1 + random.nextInt(10));
                case 2 -> client.writable = false;
                case 3, 4 -> client.resumeReading();
                case 5 -> applySettlements();
                case 6 -> loop.advance(random.nextInt(300));
                case 7 -> acknowledgeAll();
                default -> answerRead(random, leased);
            }
        }
        var closed = dispatcher.close();
        answerRead(random, leased);
        acknowledgeAll();
        applySettlements();

        assertThat(closed).isCompleted();
        assertThat(client.refusals).isEmpty();
        assertThat(client.bufferedBytes).isZero();
        assertThat(client.received).hasSizeGreaterThan(10).isSorted().doesNotHaveDuplicates();
        assertThat(node.settlements())
                .containsExactlyInAnyOrderElementsOf(leased.stream()
                        .map(sequence -> (client.received.contains(sequence) ? "ACK " : "RELEASE ") + sequence)
                        .toList());
    }

    private void acknowledgeAll() {
        while (!client.unsettled.isEmpty()) {
            decide(settler::ack);
        }
    }

    private void answerRead(Random random, List<Long> leased) {
        if (reader.inFlight().equals("watch")) {
            find(item(leased.size()));
        } else if (!reader.inFlight().equals("none")) {
            var items = new ReadResult.Item[random.nextInt(reader.lastCall().max() + 1)];
            for (int i = 0; i < items.length; i++) {
                items[i] = item(leased.size());
                leased.add((long) leased.size());
            }
            find(items);
        }
    }
}
