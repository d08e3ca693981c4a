package io.ngrid.node.state;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.settings.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A state with the queue {@code q}, whose elements are named after their ordering keys. */
final class FairGrid {
    static final long MILLISECOND = 1_000_000L;
    static final long SECOND = 1_000 * MILLISECOND;
    static final long LEASE = 600 * SECOND;
    static final DeliverySettings FAIR = DeliverySettings.UNSET.withOption("order", "fair");

    /** The name of an element without a key. */
    static final String NO_KEY = "-";

    final TestGrid grid = TestGrid.withSession();
    private final Map<Long, String> keys = new HashMap<>();

    FairGrid(QueueSettings settings) {
        grid.upgradeTo(FeatureLevel.LATEST);
        grid.run(new CatalogAction.CreateQueue(Settings.normalized(settings)));
    }

    FairGrid(DeliverySettings settings) {
        this(QueueSettings.of("q", "bytes").with(settings));
    }

    ReadOnlyQueue queue() {
        return grid.state.queues().get("q").get();
    }

    Result run(Action action) {
        return grid.run(action);
    }

    Result set(DeliverySettings settings) {
        return run(new CatalogAction.DefineQueue(
                Settings.normalized(queue().settings().with(settings)), true));
    }

    /** Offers one element for each character. */
    void offer(String names) {
        names.chars().forEach(name -> offer(Character.toString(name), OfferOptions.NONE, 0));
    }

    void offer(String key, OfferOptions options, long delayNanos) {
        keys.put(queue().tail(), key);
        byte[] body = Envelope.wrap(new byte[] {1}, key.equals(NO_KEY) ? options : options.withOrderingKey(key));
        run(new QueueAction.OfferWith("q", body, null, delayNanos));
    }

    List<DeliveryRef> receive(int max) {
        return deliveries(run(new DeliveryAction.Receive("q", max, LEASE)));
    }

    List<DeliveryRef> following(DeliveryRef holder, int max) {
        return deliveries(run(new DeliveryAction.ReceiveFollowing("q", List.of(holder), max, LEASE)));
    }

    static List<DeliveryRef> deliveries(Result result) {
        Result.Received received = (Result.Received) result;
        return received.sequences().stream()
                .map(sequence -> new DeliveryRef("q", received.queue(), sequence, received.receipt()))
                .toList();
    }

    void ack(List<DeliveryRef> deliveries) {
        deliveries.forEach(delivery -> run(new DeliveryAction.Ack(delivery)));
    }

    /** Receives and acknowledges up to a number of elements one at a time, and returns their names. */
    String consume(int max) {
        StringBuilder names = new StringBuilder();
        for (List<DeliveryRef> next; names.length() < max && !(next = receive(1)).isEmpty(); ack(next)) {
            names.append(names(next));
        }
        return names.toString();
    }

    String names(List<DeliveryRef> deliveries) {
        return namesOf(deliveries.stream().map(DeliveryRef::sequence).toList());
    }

    String namesOf(List<Long> sequences) {
        return sequences.stream().map(keys::get).collect(Collectors.joining());
    }

    void pass(long nanos) {
        grid.advance(nanos);
        grid.tick();
    }
}
