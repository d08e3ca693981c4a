package io.ngrid.node.backup;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.backup.content.ContentSink;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.FailureText;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.command.SavedEntry;
import io.ngrid.node.command.SavedKey;
import io.ngrid.node.command.SavedProducer;
import io.ngrid.node.state.DeclarationRecords;
import io.ngrid.node.state.DryRun;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.QueueBudget;
import io.ngrid.node.state.SavedItems;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.DeadLetterNames;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.session.Producers;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.admin.InternalMaps;
import io.ngrid.spi.settings.Settings;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts saved data to batches of actions and executes them in order, on the cluster or in a dry run [Q22]. */
final class ClusterLoader implements ContentSink {
    private static final int BATCH_BYTES = 1 << 20;

    /** What the files add to the size of an element. */
    private static final int RECORD_BYTES = 56;

    private static final SavedElement.DeadLetter NO_REASON =
            new SavedElement.DeadLetter("restored from a source that did not record the reason", 0, 0);

    /** What the queues and maps of the target may already contain. */
    enum Existing {
        NOTHING,
        /** Only for data that has passed {@link DeadLetterMerge}. */
        DEAD_LETTERS,
        ANYTHING
    }

    private final GridState before;
    private final RestoreTarget target;
    private final Existing allowed;
    private final int queueItems;
    private final ProgressReporter progress;

    /** The state with the definitions of this load. On a follower, the applied state can lag behind them. */
    private final DryRun catalog;

    private final List<String> notes = new ArrayList<>();
    private final TargetSettings settings;
    private final Set<String> sections = new HashSet<>();
    private final LinkedHashMap<String, Long> loaded = new LinkedHashMap<>();
    private final List<SavedElement> elements = new ArrayList<>();
    private final List<SavedKey> dedupKeys = new ArrayList<>();

    private final List<SavedEntry> entries = new ArrayList<>();
    private final List<SavedProducer> producers = new ArrayList<>();
    private final Set<ByteBuffer> keys = new HashSet<>();
    private long repeatedKeys;
    private long takenJobs;
    private long bytes;
    private long storedBytes;

    private String name = "";
    private String section = "";
    private long expected;
    private boolean onlyDeadLetters;

    /** The dead letters that the current queue had, and those that have been added. */
    private long deadLetterCount;

    private @Nullable Duration savedTtl;

    /**
     * Prepares a load.
     *
     * @param before the state of the target
     */
    ClusterLoader(
            GridState before, RestoreTarget target, QueueBudget budget, Existing allowed, ProgressReporter progress) {
        this.queueItems = budget.itemsPerAction();
        this.before = before;
        this.target = target;
        this.allowed = allowed;
        this.progress = progress;
        this.catalog = new DryRun(before);
        this.settings = new TargetSettings(before.level(), notes::add);
    }

    /** The counts that the target has acknowledged, as in {@code queue orders = 2, map prices = 1}. */
    String counts() {
        return loaded.isEmpty()
                ? "nothing"
                : loaded.entrySet().stream()
                        .map(count -> count.getKey() + " = " + count.getValue())
                        .collect(Collectors.joining(", "));
    }

    /** Estimates the disk space that the data takes on each node. */
    long storedBytes() {
        return storedBytes;
    }

    /** The differences between the result and the source. */
    List<String> notes() {
        return notes;
    }

    /** Must precede the data. The source may have issued further numbers after it was saved, also in queues that the data lacks [M11]. */
    void raiseNumbers(long highestOfSource, Instant now) {
        section = "sequences and fencing tokens";
        long floor = NumberFloor.choose(Math.max(highestOfSource, before.highestNumber()), now);
        if (before.level() >= FeatureLevel.RAISED_SEQUENCES) {
            execute(new RestoreAction.RaiseNumbers(floor));
        } else {
            execute(new LockAction.RaiseTokens(floor));
            notes.add("below feature level " + FeatureLevel.RAISED_SEQUENCES
                    + ", the queues can repeat the sequences of the source, so cancel no element by an old sequence");
        }
    }

    @Override
    public void queue(Queue next) {
        QueueSettings saved = next.settings();
        begin(TargetSettings.subject(saved), next.elements());
        // Dead letters alone do not affect the elements of their queue. A merge may have removed all of them.
        if (next.elements() != 0 || (next.deadLetters() <= 0 && allowed == Existing.NOTHING)) {
            requireEmpty(saved.name());
        }
        name = owner(saved.name());
        onlyDeadLetters = !name.equals(saved.name());
        savedTtl = saved.deliveries().elementTtl();
        ReadOnlyQueue existing = catalog.state().queue(name);
        if (onlyDeadLetters) {
            QueueSettings current = existing == null ? QueueSettings.of(name, saved.codec()) : existing.settings();
            // Below feature level 4, dead letters of every codec were kept in a queue of codec bytes.
            String codec = saved.codec().equals(Codecs.bytes().name()) ? current.codec() : saved.codec();
            saved = new QueueSettings(
                    name, codec, saved.classes(), current.capacity(), current.fullPolicy(), current.deliveries());
        }
        deadLetterCount =
                existing == null ? 0 : catalog.state().counts(existing).dead();
        define(settings.define(saved, next.level(), next.provenance(), existing, deadLetterCount));
        if (existing == null) {
            restoreDeclarations(false, next.level(), next.declarations());
        }
        if (Names.isTopic(name)) {
            loaded.remove(section); // it has no elements to count
            count("topics", 1);
        }
        if (next.paused() && !onlyDeadLetters) { // before its elements arrive, so that no consumer takes one
            execute(new ElementAction.Pause(name, true));
            notes.add(section + " is paused, as it was saved: resume it with ngrid:queue-resume " + name);
        }
    }

    /** Exports without a header, and backups below feature level 4, contain dead letters as a separate queue. */
    private String owner(String queue) {
        ReadOnlyQueue existing = catalog.state().queue(queue);
        if (existing != null) {
            return Objects.requireNonNullElse(existing.origin(), queue);
        }
        return DeadLetterNames.origin(queue);
    }

    private ReadOnlyQueue currentQueue() {
        return catalog.state().queues().get(name).get();
    }

    @Override
    public void element(SavedElement element) {
        Envelope envelope = Envelope.of(element.body());
        reserve(element.body().length);
        // The trace does not count towards the limit of an element, but it fills the batch and the disk.
        int traceBytes = FailureText.sizeOf(element.stackTrace());
        bytes += traceBytes;
        storedBytes += traceBytes;
        if (onlyDeadLetters && element.deadLetter() == null) {
            elements.add(new SavedElement(element.body(), 0, 0, false, RestoreAction.DEFAULT_TTL, null, NO_REASON));
            return;
        }
        if (element.deadLetter() == null && !element.isPlain()) {
            checkTtl(element, envelope.ttlNanos());
        }
        elements.add(element);
    }

    private void checkTtl(SavedElement element, long ownTtl) {
        // With a remaining time, such an element would have expired at the source too.
        if (ownTtl > 0 && element.ttlNanos() == RestoreAction.DEFAULT_TTL && element.delayNanos() >= ownTtl) {
            throw new IllegalArgumentException(
                    "an element with a timeToLive of " + Duration.ofNanos(ownTtl) + " and a delay of "
                            + Duration.ofNanos(element.delayNanos()) + " would expire before it is delivered");
        }
        DeliverySettings target = currentQueue().settings().deliveries();
        Duration ttl = target.elementTtl();
        if (ttl == null && savedTtl == null && ownTtl == 0 && element.ttlNanos() > 0) {
            throw new IllegalArgumentException("an element has a ttl, but " + section + " has no elementTtl");
        }
        // A shorter TTL in an ordinary queue is no reason to let it count from the due time.
        boolean fromDueTime = SavedItems.isDelayedPublication(element, target, before.level())
                && (target.topic() != null || Objects.equals(ttl, savedTtl));
        if (ttl != null
                && !fromDueTime
                && !element.retry()
                && element.ttlNanos() != RestoreAction.NO_TTL
                && element.delayNanos() >= ttl.toNanos()
                // such an element would have expired at the source too
                && !(ttl.equals(savedTtl) && element.ttlNanos() > 0 && element.ttlNanos() <= element.delayNanos())) {
            throw new IllegalArgumentException(
                    section + " has element.ttl = " + ttl + ", so an element that is delayed by "
                            + Duration.ofNanos(element.delayNanos()) + " would expire first: raise the TTL");
        }
    }

    @Override
    public void key(SavedKey key) {
        dedupKeys.add(key);
        if (dedupKeys.size() == queueItems) {
            flush();
        }
    }

    @Override
    public void lastToken(long token) {
        execute(new LockAction.RaiseTokens(token));
    }

    @Override
    public void map(Map next) {
        InternalMaps.protection(next.settings().name()).ifPresent(protection -> {
            throw new IllegalArgumentException("map " + next.settings().name() + " " + protection.against("loading")
                    + ": load it into another name");
        });
        begin("map " + next.settings().name(), next.entries());
        name = next.settings().name();
        onlyDeadLetters = false;
        requireEmpty(
                section, before.maps().get(name).map(MapState::unownedSize).getOrElse(0), "ngrid:map-clear " + name);
        MapState existing = catalog.state().map(name);
        define(settings.define(next, existing));
        if (existing == null) {
            restoreDeclarations(true, next.level(), next.declarations());
        }
        if (next.entries() == 0) { // marks it as loaded [L3]
            execute(new RestoreAction.PutEntries(name, List.of()));
        }
    }

    /** Gives a new object its saved record [Q57]. */
    private void restoreDeclarations(boolean isMap, int level, DeclarationRecord saved) {
        DeclarationRecords records = catalog.state().declarations();
        DeclarationRecord created = isMap ? records.ofMap(name) : records.ofQueue(name);
        DeclarationRecord record = DeclarationRecord.restored(level, saved, created);
        if (!record.equals(created)) {
            execute(new DeclarationAction.Restore(isMap, name, record));
        }
    }

    @Override
    public void entry(SavedEntry entry) {
        reserve((long) entry.key().length + entry.value().length);
        entries.add(entry);
        repeatedKeys += keys.add(ByteBuffer.wrap(entry.key())) ? 0 : 1;
    }

    @Override
    public void producer(SavedProducer producer) {
        if (producers.size() == Producers.MAX_PRODUCERS) {
            throw new IllegalArgumentException("a cluster holds at most " + Producers.MAX_PRODUCERS + " producers");
        }
        producers.add(producer);
    }

    /** Producers come last: after an incomplete load, their retries must not be discarded as duplicates. */
    @Override
    public void end() {
        begin("producers", producers.size());

        for (int first = 0; first < producers.size(); first += RestoreAction.MAX_ITEMS) {
            List<SavedProducer> batch =
                    producers.subList(first, Math.min(producers.size(), first + RestoreAction.MAX_ITEMS));
            execute(new RestoreAction.MergeProducers(List.copyOf(batch)));
            count(section, batch.size());
        }
    }

    private void begin(String next, long count) {
        flush();
        if (repeatedKeys > 0) {
            notes.add(section + ": " + repeatedKeys + " of these entries replaced an earlier one with the same key");
        }
        if (takenJobs > 0) {
            notes.add(section + ": " + takenJobs
                    + " of its elements became dead letters, because other elements had their job IDs");
        }
        takenJobs = 0;
        keys.clear();
        repeatedKeys = 0;
        if (!sections.add(next) && allowed != Existing.ANYTHING) {
            throw new IllegalArgumentException(next + " occurs twice: remove one, or load both with --append");
        }
        section = next;
        expected = count;
    }

    private void define(Action definition) {
        execute(definition);
        check(catalog.execute(definition));
        if (!onlyDeadLetters) {
            loaded.putIfAbsent(section, 0L);
        }
    }

    private void requireEmpty(String queue) {
        requireEmpty(
                "queue " + queue,
                before.queues().get(queue).map(ReadOnlyQueue::totalSize).getOrElse(0L),
                "ngrid:queue-purge " + queue);
    }

    private void requireEmpty(String subject, long size, String command) {
        if (size > 0 && allowed != Existing.ANYTHING) {
            throw new IllegalArgumentException(subject + " is not empty (size " + size + "): empty it with " + command
                    + ", load into another name, or use --append"
                    + (allowed == Existing.DEAD_LETTERS
                            ? ". To load only other data, select it with --queue or --map"
                            : ""));
        }
    }

    /** Sends the current batch if an item of this size does not fit into it. */
    private void reserve(long size) {
        if (size > Action.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "an element or entry has " + size + " bytes, and the limit is " + Action.MAX_BYTES + " (8 MiB)");
        }
        if (bytes + size > BATCH_BYTES || elements.size() == queueItems || entries.size() == RestoreAction.MAX_ITEMS) {
            flush();
        }
        bytes += size;
        storedBytes += size + RECORD_BYTES;
    }

    private void flush() {
        if (!elements.isEmpty()) {
            long dead = elements.stream()
                    .filter(element -> element.deadLetter() != null)
                    .count();
            String deadLetters = currentQueue().deadLetters();
            if (dead > 0 && deadLetters != null && allowed == Existing.NOTHING) {
                requireEmpty(deadLetters);
            }
            if (execute(new RestoreAction.AddElements(name, List.copyOf(elements)))
                    instanceof Result.Count(long taken)) {
                dead += taken;
                takenJobs += taken;
            }
            count(section, elements.size() - dead);
            count("queue " + deadLetters, dead);
            noteDroppedDeadLetters(dead);
        } else if (!entries.isEmpty()) {
            execute(new RestoreAction.PutEntries(name, List.copyOf(entries)));
            count(section, entries.size());
        }
        // Keys follow their elements, so that an interrupted restore suppresses no element that it lacks.
        if (!dedupKeys.isEmpty()) {
            execute(new RestoreAction.AddKeys(name, List.copyOf(dedupKeys)));
        }
        dedupKeys.clear();
        elements.clear();
        entries.clear();
        bytes = 0;
    }

    private void noteDroppedDeadLetters(long added) {
        Long max = Settings.DEAD_LETTERS_MAX.get(currentQueue().settings().deliveries());
        if (max != null && deadLetterCount <= max && deadLetterCount + added > max) {
            notes.add(section + " drops its oldest dead letters, because it has " + Settings.DEAD_LETTERS_MAX.key()
                    + " = " + max + ". To keep all, raise that limit with ngrid:queue-set, and load them again");
        }
        deadLetterCount += added;
    }

    private void count(String subject, long more) {
        if (more > 0) {
            long total = loaded.merge(subject, more, Long::sum);
            progress.reportIfDue(() ->
                    subject + ": " + total + (subject.equals(section) && expected != UNKNOWN ? " of " + expected : ""));
        }
    }

    private Result execute(Action action) {
        if (Thread.currentThread().isInterrupted()) {
            throw new IllegalStateException("interrupted");
        }
        Result result = target.execute(action);
        check(result);
        return result;
    }

    private void check(Result result) {
        if (result instanceof Result.Failed failed) {
            throw new IllegalArgumentException(section + ": " + failed.message());
        }
        if (result instanceof Result.Flag fits && !fits.value()) {
            QueueSettings current = currentQueue().settings();
            throw new IllegalArgumentException(section + " is too small for its elements (capacity = "
                    + (current.capacity() == Long.MAX_VALUE ? "none" : current.capacity())
                    + ", capacity.bytes = "
                    + Objects.toString(current.deliveries().capacityBytes(), "none") + "): "
                    + (before.queues().containsKey(name)
                            ? "enlarge it with ngrid:queue-set"
                            : "create it with larger limits first, with ngrid:queue-create"));
        }
    }
}
