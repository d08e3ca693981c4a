package io.ngrid.node.backup;

import io.ngrid.api.Codecs;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.backup.content.ContentSink;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.spi.view.Selection;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Intact elements that no state accounts for: those in the segments of a lost checkpoint, and those offered after a lost log
 * entry. They may have been consumed, so they are exported into separate, paused queues.
 */
final class Orphans {
    private static final String PREFIX = "possibly-consumed-";

    /** @param origin where its elements were found */
    record Queue(QueueSettings settings, int level, String origin, Consumer<SavedState.BodySink> bodies) {
        String note() {
            return "queue " + settings.name() + " holds the elements " + origin
                    + ". They may have been consumed or rejected, so it is paused";
        }

        Queue withOnly(long sequence, byte[] body) {
            return new Queue(settings, level, origin, sink -> sink.body(sequence, body));
        }

        void streamTo(ContentSink to) {
            to.queue(new ContentSink.Queue(
                    settings, level, ContentSink.UNKNOWN, 0, null, true, 0, null, DeclarationRecord.EMPTY));
            bodies.accept((sequence, body) -> to.element(SavedElement.redriven(body)));
        }
    }

    private final Map<String, List<byte[]>> offered = new TreeMap<>();

    /** Keeps the elements that an entry offers. */
    void add(LogEntry entry) {
        Command command;
        try {
            command = entry.kind() == EntryKind.COMMAND
                    ? CommandCodec.decode(entry.payload(), FeatureLevel.LATEST)
                    : null;
        } catch (IllegalArgumentException e) {
            return; // the state machine has rejected it too
        }
        switch (command) {
            case Command.Execute execute -> add(execute.action());
            case Command.Batch batch ->
                batch.steps().forEach(step -> IntStream.range(0, step.count()).forEach(i -> add(step.action(i))));
            case Command.OpenSession _, Command.CloseSession _, Command.DropElements _, Command.MarkDamaged _ -> {}
            case null -> {}
        }
    }

    private void add(Action action) {
        switch (action) {
            case QueueAction.Offer offer -> of(offer.queue()).addAll(offer.bodies());
            case QueueAction.OfferDelayed offer -> of(offer.queue()).addAll(offer.bodies());
            case QueueAction.OfferWith offer -> of(offer.queue()).add(offer.body());
            case RestoreAction.AddElements restored ->
                restored.elements().forEach(element -> of(restored.queue()).add(element.body()));
            case CompositeAction.Idempotent idempotent -> add(idempotent.action());
            case CompositeAction.Atomically atomic -> atomic.steps().forEach(this::add);
            case CompositeAction.OfferEach each -> each.offers().forEach(this::add);
            case QueueAction.Poll _, QueueAction.Move _, QueueAction.Clear _ -> {}
            case CompositeAction.RecordMark _, CompositeAction.CheckCodec _, CompositeAction.Fence _ -> {}
            case DeliveryAction _,
                    MapAction _,
                    LockAction _,
                    ElementAction _,
                    CatalogAction _,
                    DeclarationAction _,
                    RestoreAction _ -> {}
        }
    }

    private List<byte[]> of(String queue) {
        return offered.computeIfAbsent(queue, name -> new ArrayList<>());
    }

    /** The queues to export. Segments do not name their queue, so no selection includes them. */
    List<Queue> queues(SavedState files, GridState state, Selection selection) {
        Iterator<String> names = Stream.iterate(1, number -> number + 1)
                .map(number -> PREFIX + number)
                .filter(name -> state.queue(name) == null)
                .iterator();
        List<Queue> queues = new ArrayList<>();
        files.unlistedBodies().forEach((key, bodies) -> {
            if (selection.equals(Selection.ALL) && StoredReasons.createdOf(key) == key) {
                queues.add(new Queue(settings(names.next(), null), state.level(), "in queues/" + key, bodies));
            }
        });
        offered.forEach((target, bodies) -> {
            if (selection.hasQueue(target) && !Names.isTemporary(target)) {
                queues.add(new Queue(
                        settings(names.next(), state.queue(target)),
                        state.level(),
                        "that the rest of the log offers to " + target,
                        sink -> bodies.forEach(body -> sink.body(0, body))));
            }
        });
        return queues;
    }

    private static QueueSettings settings(String name, @Nullable ReadOnlyQueue original) {
        QueueSettings plain = QueueSettings.of(name, Codecs.bytes().name());
        QueueSettings encoding = original == null ? plain : original.settings();
        return new QueueSettings(
                name, encoding.codec(), encoding.classes(), plain.capacity(), plain.fullPolicy(), plain.deliveries());
    }
}
