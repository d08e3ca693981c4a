package io.ngrid.node.backup;

import io.ngrid.node.backup.content.ContentSink;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.SavedItems;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.spi.view.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Exports one element of a {@link SavedGrid}. Unlike {@link IntactData}, it does not read the other bodies first. */
final class SingleElement {
    private SingleElement() {}

    /**
     * Streams the element with a sequence from each selected queue that has an intact one. A queue and its dead-letter
     * queue share their sequences, so either name selects both.
     *
     * @throws IllegalArgumentException if there is no such element
     */
    static void stream(SavedGrid grid, Selection selection, long sequence, ContentSink to, Consumer<String> notes) {
        SavedQueues queues = grid.queues();
        SavedSelection selected = grid.select(selection);
        List<Runnable> found = new ArrayList<>();
        for (ReadOnlyQueue queue : selected.queues()) {
            ReadOnlyQueue source = Objects.requireNonNullElse(selected.origin(queue), queue);
            for (ReadOnlyQueue holder : queues.ofStore(source.created())) {
                if (holder.contains(sequence)) {
                    queues.body(source, sequence, new SavedState.BodySink() {
                        @Override
                        public void body(long number, byte[] body) {
                            found.add(() -> stream(queues, source, sequence, body, to));
                        }

                        @Override
                        public void lost(long first, long last, boolean setAside, CorruptionException cause) {
                            notes.accept("lost: queue " + holder.settings().name() + ", sequence " + sequence);
                        }
                    });
                }
            }
        }
        for (Orphans.Queue queue : grid.orphans(selection)) {
            queue.bodies().accept((number, body) -> {
                if (number == sequence) {
                    notes.accept(queue.note());
                    found.add(() -> queue.withOnly(sequence, body).streamTo(to));
                }
            });
        }
        if (found.isEmpty()) {
            throw new IllegalArgumentException("the selected data has no intact element with sequence " + sequence);
        }
        to.begin(found.size(), 0, 0, 0);
        found.forEach(Runnable::run);
        to.end();
    }

    private static void stream(SavedQueues queues, ReadOnlyQueue source, long sequence, byte[] body, ContentSink to) {
        SavedReasons reasons = queues.reasonsOf(source);
        GridState state = queues.state();
        int dead = source.contains(sequence) ? 0 : 1;
        to.queue(new ContentSink.Queue(
                source.settings(),
                state.level(),
                1 - dead,
                dead,
                source.deadLetters(),
                false,
                0,
                source.provenance(),
                state.declarations().ofQueue(source.settings().name())));
        to.element(
                source.origin() == null
                        ? SavedItems.element(state, source, sequence, body, number -> reasons.get(sequence, number))
                        : SavedElement.redriven(body));
    }
}
