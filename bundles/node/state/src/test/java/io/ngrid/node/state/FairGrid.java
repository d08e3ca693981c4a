package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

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
import io.ngrid.node.command.Slice;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.Digests;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.settings.Settings;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
        var _ = offerAs(key, key.equals(NO_KEY) ? options : options.withOrderingKey(key), delayNanos);
    }

    /** Offers an element whose name need not be its key. */
    Result offerAs(String name, OfferOptions options, long delayNanos) {
        keys.put(queue().tail(), name);
        return run(offerOf(options, delayNanos));
    }

    static QueueAction.OfferWith offerOf(OfferOptions options, long delayNanos) {
        return new QueueAction.OfferWith(
                "q",
                Slice.of(Envelope.wrap(new byte[] {1}, options)),
                options.deduplicationKey().map(Digests::of).orElse(null),
                delayNanos,
                false,
                Set.of(),
                options.isReplacing());
    }

    /** Checks that a checkpoint restores the derived indexes, and that exactly the referenced bodies are stored. */
    void checkStored() throws IOException {
        assertThat(StateCodecTest.read(StateCodecTest.write(grid.state)).queues())
                .isEqualTo(grid.state.queues());
        assertThat(grid.bodies.references()).isEqualTo(LiveBodies.referencesOf(grid.state));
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
