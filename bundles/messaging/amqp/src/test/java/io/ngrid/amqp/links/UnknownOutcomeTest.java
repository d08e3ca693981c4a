package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.Intercepted;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OperationTimeoutException;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The node commits each step, but reports a timeout. */
class UnknownOutcomeTest extends LinksFixture {
    @Override
    AmqpCluster start(Path directory) {
        AmqpCluster started = AmqpCluster.start(directory, 1);
        started.server(1).bind(timingOut(started.node(1)));
        return started;
    }

    private static NGridNode timingOut(NGridNode node) {
        return Intercepted.node(
                node,
                "step",
                result -> ((CompletableFuture<?>) result).thenRun(() -> {
                    throw new OperationTimeoutException("no answer");
                }));
    }

    @Test
    void aSendEndsItsConnectionWithoutAnAnswer() throws Exception {
        DistributedQueue<String> queue = queue();
        Session session = session();
        assertThatThrownBy(() -> send(session, producer(session), List.of("a")))
                .hasStackTraceContaining("amqp:connection:forced");
        assertThat(queue).containsExactly("a");
    }

    @Test
    void aCommitEndsItsConnectionAndIsNotReportedAsARollback() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.add("input");
        Session session = session(Session.SESSION_TRANSACTED, NO_PREFETCH);
        next(consumer(session));
        send(session, producer(session), List.of("output"));
        assertThatThrownBy(session::commit)
                .isNotInstanceOf(TransactionRolledBackException.class)
                .hasStackTraceContaining("amqp:connection:forced");
        assertThat(queue).containsExactly("output");
    }
}
