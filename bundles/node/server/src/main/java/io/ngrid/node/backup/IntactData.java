package io.ngrid.node.backup;

import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.backup.content.ContentSink;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.command.SavedProducer;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.SavedItems;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.Deduplication;
import io.ngrid.node.state.queue.Jobs;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.storage.SavedState.Damage;
import io.ngrid.spi.view.Selection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The selected data of a {@link SavedGrid}, without the elements whose bodies are lost. Restores and exports take their data only from
 * this class, so none can skip the search for those elements. Immutable, and valid while the grid is open.
 */
public final class IntactData {
    private final SavedGrid grid;
    private final Selection selection;
    private final SavedQueues queues;
    private final Losses losses;

    private IntactData(SavedGrid grid, Selection selection, SavedQueues queues, Losses losses) {
        this.grid = grid;
        this.selection = selection;
        this.queues = queues;
        this.losses = losses;
    }

    /**
     * Reads all selected bodies to find the lost ones.
     *
     * @throws IllegalArgumentException if the selected queue or map does not exist
     */
    static IntactData of(SavedGrid grid, Selection selection) {
        Losses losses = new Losses();
        SavedQueues all = grid.queues();
        for (ReadOnlyQueue queue : grid.select(selection).queues()) {
            List<ReadOnlyQueue> owners = queue.origin() == null ? all.ofStore(queue.created()) : List.of(queue);
            all.bodies(queue.created(), owners, losses.ofElements(owners));
        }
        SavedQueues intact = all.with(losses.removeFrom(all.state()));
        for (ReadOnlyQueue queue : new SavedSelection(intact.state(), selection).queues()) {
            intact.reasons(queue.created(), losses.ofReasons(queue.settings().name()));
        }
        return new IntactData(grid, selection, intact, losses);
    }

    SavedGrid grid() {
        return grid;
    }

    SavedQueues queues() {
        return queues;
    }

    SavedSelection selected() {
        return new SavedSelection(queues.state(), selection);
    }

    Losses losses() {
        return losses;
    }

    /** Summarizes the lost elements and reasons; empty if there are none. */
    public Optional<String> lossSummary() {
        return losses.isEmpty() ? Optional.empty() : Optional.of(losses.summary());
    }

    /** Whether it is certain that no selected data is lost. */
    boolean isComplete() {
        return losses.isEmpty() && grid.damage().stream().allMatch(damage -> damage.scope() == Damage.Scope.BODIES);
    }

    /** Omits elements and dead letters, given their sequences by the creation index of their queue. */
    IntactData without(Map<Long, Set<Long>> elements) {
        return new IntactData(grid, selection, queues.without(elements), losses);
    }

    /** Makes the restored cluster issue only fencing tokens above a floor. */
    IntactData withTokenFloor(long floor) {
        return new IntactData(grid, selection, queues.with(queues.state().withTokenFloor(floor)), losses);
    }

    /** Streams the data to a sink, with the names that the selection gives it. Leases are saved as ready, so superseded ones are omitted [Q62]. */
    void streamTo(ContentSink to) {
        Map<Long, Set<Long>> superseded = new HashMap<>();
        for (ReadOnlyQueue queue : selected().queues()) {
            Set<Long> leases = new TreeSet<>(Jobs.supersededLeases(queue));
            if (!leases.isEmpty()) {
                superseded.put(queue.created(), leases);
            }
        }
        without(superseded).streamAllTo(to);
    }

    private void streamAllTo(ContentSink to) {
        GridState state = queues.state();
        SavedSelection selected = selected();
        List<ReadOnlyQueue> selectedQueues = selected.queues();
        List<Orphans.Queue> orphaned = grid.orphans(selection);
        List<ReadOnlyQueue> topics = selected.topics();
        List<MapState> maps = selected.maps();
        // A producer ID without the data that it wrote would make the cluster discard the producer's retry.
        List<SavedProducer> producers =
                selection.equals(Selection.ALL) && losses.damage() == null ? SavedItems.producers(state) : List.of();
        to.begin(selectedQueues.size() + orphaned.size(), topics.size(), maps.size(), producers.size());
        // The token comes first, so that neither a truncated export nor an incomplete load has data without it.
        if (state.locks().lastToken() > 0 && selection.equals(Selection.ALL)) {
            to.lastToken(state.locks().lastToken());
        }
        selectedQueues.forEach(queue -> streamTo(queue, selected.settingsFor(queue), to));
        orphaned.forEach(queue -> queue.streamTo(to));
        // As in a queue, the keys follow the elements, so that they never suppress a publication that is missing.
        for (ReadOnlyQueue topic : topics) {
            String name = topic.settings().name();
            boolean intact = state.subscriptionsOf(name).stream().noneMatch(this::isDamaged);
            QueueSettings settings = Settings.QUEUE.renamed(
                    topic.settings(), selection.as() == null ? name : Names.ofTopic(selection.as()));
            to.queue(new ContentSink.Queue(
                    settings,
                    state.level(),
                    0,
                    0,
                    null,
                    false,
                    intact ? Deduplication.keyCount(topic) : 0,
                    null,
                    state.declarations().ofQueue(name)));
            if (intact) {
                SavedItems.forEachKey(state, topic, to::key);
            }
        }
        for (MapState map : maps) {
            MapSettings saved = map.settings();
            MapSettings settings = Settings.MAP.renamed(saved, selection.nameFor(saved.name()));
            to.map(new ContentSink.Map(
                    settings,
                    state.level(),
                    map.keyLevel(),
                    map.unownedSize(),
                    state.declarations().ofMap(saved.name())));
            SavedItems.forEachEntry(state, map, to::entry);
        }
        producers.forEach(to::producer);
        to.end();
    }

    private void streamTo(ReadOnlyQueue queue, QueueSettings settings, ContentSink to) {
        String name = settings.name();
        boolean renamed = !name.equals(queue.settings().name());
        GridState state = queues.state();
        ReadOnlyQueue origin = selected().origin(queue);
        if (queue.origin() == null) {
            to.queue(new ContentSink.Queue(
                    settings,
                    state.level(),
                    queue.totalSize(),
                    state.counts(queue).dead(),
                    renamed ? null : queue.deadLetters(),
                    queue.isPaused(),
                    isDamaged(queue) ? 0 : Deduplication.keyCount(queue),
                    renamed ? copied(queue, settings) : queue.provenance(),
                    state.declarations().ofQueue(queue.settings().name())));
            queues.elements(queue, (element, sequence) -> to.element(element));
            if (!isDamaged(queue)) {
                SavedItems.forEachKey(state, queue, to::key);
            }
        } else if (origin != null && !renamed) {
            to.queue(new ContentSink.Queue(
                    origin.settings(),
                    state.level(),
                    0,
                    queue.totalSize(),
                    name,
                    false,
                    0,
                    origin.provenance(),
                    state.declarations().ofQueue(origin.settings().name())));
            queues.elements(queue, (element, sequence) -> to.element(element));
        } else {
            to.queue(new ContentSink.Queue(
                    settings, state.level(), queue.totalSize(), 0, null, false, 0, null, DeclarationRecord.EMPTY));
            queues.bodies(queue.created(), List.of(queue), (sequence, body) -> to.element(SavedElement.redriven(body)));
        }
    }

    /** Deduplication keys and producer IDs are then omitted, so that the lost elements can be offered again. */
    private boolean isDamaged(ReadOnlyQueue queue) {
        return losses.isDamaged(queue.settings().name()) || losses.isDamaged(queue.deadLetters());
    }

    /** The client that created a subscription may use its copy, but must not take that for the original [Q44]. */
    private static @Nullable Provenance copied(ReadOnlyQueue original, QueueSettings copy) {
        String user = Objects.requireNonNullElse(original.provenance(), Provenance.DECLARED)
                .user();
        return copy.deliveries().topic() == null ? null : new Provenance(Provenance.Kind.COPY, user);
    }
}
