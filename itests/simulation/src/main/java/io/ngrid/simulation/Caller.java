package io.ngrid.simulation;

import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.simulation.check.Call;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Issues client calls on one node and records their outcomes in the history. */
final class Caller {
    private final SimulatedCluster cluster;
    private final Recorder recorder;
    private final CatalogWorkload catalog;
    private final SimulatedNode node;
    private final boolean remote;

    /** @param remote whether it uses the client beside the node */
    Caller(SimulatedCluster cluster, Recorder recorder, CatalogWorkload catalog, SimulatedNode node, boolean remote) {
        this.remote = remote;
        this.cluster = cluster;
        this.recorder = recorder;
        this.catalog = catalog;
        this.node = node;
    }

    /**
     * Starts a call.
     *
     * @param waitNanos how long a blocking call waits for an element or for capacity
     * @param onComplete runs after the outcome has been recorded
     * @return the future of the call
     */
    CompletableFuture<?> call(Call.Operation operation, long waitNanos, long timeoutNanos, Runnable onComplete) {
        GridClient client = client();
        long number = recorder.invoked(node, remote, operation);
        int agreedClasses = catalog.agreed(operation.name());
        CompletableFuture<?> future = send(client, operation, number, waitNanos, timeoutNanos);
        future.whenComplete((value, error) -> {
            recorder.returned(
                    node,
                    number,
                    operation,
                    error == null ? toOutcome(operation, agreedClasses, value) : failure(error));
            onComplete.run();
        });
        return future;
    }

    GridClient client() {
        return remote ? node.application() : node.client();
    }

    private CompletableFuture<?> send(
            GridClient client, Call.Operation operation, long number, long waitNanos, long timeoutNanos) {
        if (operation instanceof Call.Offer offer && offer.waits()) {
            return client.offerWaiting(
                    new QueueAction.Offer(offer.name(), bytes(offer.values())), waitNanos, timeoutNanos);
        }
        if (operation instanceof Call.Poll poll && poll.waits()) {
            return client.pollWaiting(new QueueAction.Poll(poll.name(), poll.max()), waitNanos, timeoutNanos);
        }
        return operation.writes()
                ? client.write(action(operation), timeoutNanos)
                : client.read(query(operation, number), timeoutNanos);
    }

    private Action action(Call.Operation operation) {
        if (operation instanceof Call.Offer offer) {
            return new QueueAction.Offer(offer.name(), bytes(offer.values()));
        }
        if (operation instanceof Call.Poll poll) {
            return new QueueAction.Poll(poll.name(), poll.max());
        }
        if (operation instanceof Call.Clear clear) {
            return new QueueAction.Clear(clear.name());
        }
        if (operation instanceof Call.Put put) {
            return new MapAction.Put(
                    put.name(), key(put.key()), recorder.bytes(put.value()), condition(put), put.version());
        }
        if (operation instanceof Call.PutAll all) {
            return new MapAction.PutAll(
                    all.name(), all.keys().stream().map(Caller::key).toList(), bytes(all.values()));
        }
        if (operation instanceof Call.Remove remove) {
            return new MapAction.Remove(
                    remove.name(), key(remove.key()), remove.version() < 0 ? null : remove.version());
        }
        if (operation instanceof Call.ClearMap clear) {
            return new MapAction.ClearMap(clear.name());
        }
        throw new IllegalArgumentException("not a write: " + operation);
    }

    /** Where several queries are equivalent, the call number selects one. */
    private Query query(Call.Operation operation, long number) {
        if (operation instanceof Call.Peek peek) {
            return new Query.Browse(peek.name(), 0, 1);
        }
        if (operation instanceof Call.Browse browse) {
            return browse.after() == 0 && number % 2 == 0
                    ? new Query.Browse(browse.name(), 0, browse.max())
                    : new Query.BrowseFrom(browse.name(), recorder.sequenceAfter(browse.after()), browse.max());
        }
        if (operation instanceof Call.Size size) {
            return number % 2 == 0 ? new Query.QueueSize(size.name()) : new Query.QueueInfo(size.name());
        }
        if (operation instanceof Call.Get get) {
            return new Query.Get(get.name(), key(get.key()));
        }
        if (operation instanceof Call.MapSize size) {
            return new Query.MapSize(size.name());
        }
        if (operation instanceof Call.Page page) {
            return new Query.MapPage(page.name(), page.after().isEmpty() ? null : key(page.after()), page.max());
        }
        throw new IllegalArgumentException("not a read: " + operation);
    }

    private List<byte[]> bytes(List<Long> values) {
        return values.stream().map(recorder::bytes).toList();
    }

    private static byte[] key(String key) {
        return key.getBytes(StandardCharsets.US_ASCII);
    }

    private static MapAction.Condition condition(Call.Put put) {
        return switch (put.condition()) {
            case ALWAYS -> MapAction.Condition.ALWAYS;
            case ABSENT -> MapAction.Condition.ABSENT;
            case PRESENT -> MapAction.Condition.PRESENT;
            case VERSION -> MapAction.Condition.VERSION;
        };
    }

    private Call.Outcome toOutcome(Call.Operation operation, int agreedClasses, @Nullable Object value) {
        if (value instanceof GridClient.WriteResult done) {
            Result result = done.result();
            if (result instanceof Result.Flag flag) {
                return new Call.Flag(flag.value());
            }
            if (result instanceof Result.Polled) {
                return new Call.Values(values(done.bodies()));
            }
            if (result instanceof Result.Previous previous) {
                return new Call.Previous(previous.done(), value(previous.value()), previous.version());
            }
            if (result instanceof Result.Done) {
                return new Call.Done();
            }
            if (result instanceof Result.Failed failure && failure.reason() == Result.Reason.UNKNOWN_NAME) {
                return new Call.NotExecuted();
            }
        } else if (value instanceof GridClient.ReadResult read) {
            Call.Outcome outcome = toOutcome(operation, agreedClasses, read.answer(), read.bodies());
            if (outcome != null) {
                return outcome;
            }
        }
        cluster.monitor().fail("[S4]", operation + " returned " + value);
        return new Call.Unknown();
    }

    private Call.@Nullable Outcome toOutcome(
            Call.Operation operation, int agreedClasses, Answer answer, List<byte[]> bodies) {
        if (answer instanceof Answer.Elements elements) {
            List<Long> values = values(bodies);
            recorder.browsed(elements, values);
            return new Call.Values(values);
        }
        if (answer instanceof Answer.Count count) {
            return new Call.Count(count.value());
        }
        if (answer instanceof Answer.Queue info) {
            recorder.history().queues().stream()
                    .filter(queue -> queue.name().equals(operation.name()))
                    .forEach(queue -> catalog.checkSettings(queue, agreedClasses, info));
            return new Call.Count(info.size());
        }
        if (answer instanceof Answer.Value found) {
            return new Call.Value(value(found.value()), found.version());
        }
        if (answer instanceof Answer.Page page) {
            return new Call.Entries(IntStream.range(0, page.keys().size())
                    .mapToObj(i -> new Call.Entry(
                            new String(page.keys().get(i), StandardCharsets.US_ASCII),
                            value(page.values().get(i)),
                            page.versions().get(i)))
                    .toList());
        }
        return answer instanceof Answer.Failed failure && failure.reason() == Result.Reason.UNKNOWN_NAME
                ? new Call.NotExecuted()
                : null;
    }

    private Call.Outcome failure(Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        if (cause instanceof NotExecutedException || cause instanceof CancellationException) {
            return new Call.NotExecuted();
        }
        if (!(cause instanceof OutcomeUnknownException)) {
            cluster.monitor().fail("[S4]", "a call failed with " + cause);
        } else if (String.valueOf(cause.getMessage()).contains("settled it before")
                && cluster.nodes().stream().noneMatch(SimulatedNode::isDamaged)) {
            cluster.monitor().fail("[S1]", "a pending call was treated as settled");
        }
        return new Call.Unknown();
    }

    private static List<Long> values(List<byte[]> bodies) {
        return bodies.stream().map(Values::decode).toList();
    }

    private static long value(byte @Nullable [] bytes) {
        return bytes == null ? 0 : Values.decode(bytes);
    }
}
