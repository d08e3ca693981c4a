package io.ngrid.amqp.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.VirtualLoop;
import io.ngrid.amqp.consume.ReadResult.Fate;
import io.ngrid.amqp.link.Dialect;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A dispatcher with its real parts, between a scripted client and a scripted queue. Each step runs the tasks that are due. */
abstract class DispatcherFixture {
    final ScriptedClient client = new ScriptedClient();
    final VirtualLoop loop = client.loop;
    final ScriptedNode node = new ScriptedNode();
    final Leases leases = new Leases(client.connection(), node, node.feed(), () -> {});
    final RefusedElements refused = new RefusedElements();
    final Settler settler = new Settler(client.connection(), node, node.feed(), leases, refused);
    final ScriptedReader reader = new ScriptedReader();
    boolean paused;
    Dispatcher dispatcher = create(false);

    private Dispatcher create(boolean paced) {
        return new Dispatcher(
                client.connection(), node, client.link(), node.feed(), reader, leases, settler, () -> paused, paced);
    }

    void useJmsClient() {
        client.dialect = Dialect.NGRID_JMS;
        dispatcher = create(true);
    }

    static ReadResult.Item item(long sequence) {
        return item(sequence, null, Fate.SEND);
    }

    static ReadResult.Item item(long sequence, @Nullable String group, Fate fate) {
        return new ReadResult.Item(fate, ScriptedClient.message(sequence, 16), Stubs.delivery(sequence, group));
    }

    void grant(int credit) {
        flow(credit, false);
    }

    void drain(int credit) {
        flow(credit, true);
    }

    private void flow(int credit, boolean draining) {
        client.credit = credit;
        client.draining = draining;
        dispatcher.onFlow();
        loop.advance(0);
    }

    /** Answers the reader's call in flight. */
    void find(ReadResult.Item... items) {
        assertThat(reader.lastCall().result().complete(new ReadResult(List.of(items), items.length == 0)))
                .as("a read was in flight")
                .isTrue();
        loop.advance(0);
    }

    /** Checks that the dispatcher has stopped the call in flight, and ends that call without a message. */
    void endStoppedCall() {
        assertThat(reader.lastCall().stop()).isDone();
        find();
    }

    void failRead(Exception failure) {
        reader.lastCall().result().completeExceptionally(failure);
        loop.advance(0);
    }

    /** Reports that the application has taken its oldest message, as a transacted session does. */
    void take() {
        leases.take(client.unsettled.get(0));
        dispatcher.onProgress(true);
        dispatcher.onDecision(true);
        loop.advance(0);
    }

    /** Lets the client decide on its oldest message. */
    void decide(Function<Lease, CompletableFuture<?>> decision) {
        Lease lease = client.unsettled.remove(0);
        boolean wasTaken = lease.taken;
        var _ = decision.apply(lease);
        if (!wasTaken) {
            dispatcher.onProgress(false);
        }
        dispatcher.onDecision(false);
        loop.advance(0);
    }

    void applySettlements() {
        loop.advance(0);
        while (node.isSettling()) {
            node.answer(ScriptedNode.APPLIED);
            loop.advance(0);
        }
    }
}
