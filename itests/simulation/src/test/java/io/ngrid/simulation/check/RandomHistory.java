package io.ngrid.simulation.check;

import io.ngrid.simulation.check.Call.Browse;
import io.ngrid.simulation.check.Call.Clear;
import io.ngrid.simulation.check.Call.ClearMap;
import io.ngrid.simulation.check.Call.Condition;
import io.ngrid.simulation.check.Call.Count;
import io.ngrid.simulation.check.Call.Done;
import io.ngrid.simulation.check.Call.Entries;
import io.ngrid.simulation.check.Call.Entry;
import io.ngrid.simulation.check.Call.Flag;
import io.ngrid.simulation.check.Call.Get;
import io.ngrid.simulation.check.Call.MapSize;
import io.ngrid.simulation.check.Call.NotExecuted;
import io.ngrid.simulation.check.Call.Offer;
import io.ngrid.simulation.check.Call.Operation;
import io.ngrid.simulation.check.Call.Outcome;
import io.ngrid.simulation.check.Call.Page;
import io.ngrid.simulation.check.Call.Peek;
import io.ngrid.simulation.check.Call.Poll;
import io.ngrid.simulation.check.Call.Previous;
import io.ngrid.simulation.check.Call.Put;
import io.ngrid.simulation.check.Call.PutAll;
import io.ngrid.simulation.check.Call.Remove;
import io.ngrid.simulation.check.Call.Size;
import io.ngrid.simulation.check.Call.Unknown;
import io.ngrid.simulation.check.Call.Value;
import io.ngrid.simulation.check.Call.Values;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Generates small random histories. Calls are executed in some order, some of their results are hidden, and half of the
 * histories are then falsified.
 */
final class RandomHistory {
    private static final class Draft {
        String session = "";
        long from;
        long to;
        long instant;
        Operation operation = new Peek("q");
        Outcome outcome = new Unknown();
    }

    private final SplittableRandom random;
    private final List<Draft> drafts = new ArrayList<>();
    private final int capacity;
    private final boolean dropsOldest;
    private List<String> keys = List.of("k");
    private final ArrayDeque<Long> queueContents = new ArrayDeque<>();
    private boolean plain;
    private long lastValue;

    private RandomHistory(SplittableRandom random, int capacity, boolean dropsOldest) {
        this.random = random;
        this.capacity = capacity;
        this.dropsOldest = dropsOldest;
    }

    static History ofQueue(SplittableRandom random) {
        return new RandomHistory(random, random.nextInt(1, 5), random.nextInt(3) == 0).small(true, false);
    }

    /** Single elements only, with no capacity, no polls with unknown outcomes, no reads and no session order. */
    static History ofPlainQueue(SplittableRandom random) {
        RandomHistory generator = new RandomHistory(random, Integer.MAX_VALUE, false);
        generator.plain = true;
        return generator.small(true, false);
    }

    static History ofMap(SplittableRandom random) {
        return new RandomHistory(random, 1, false).small(false, true);
    }

    /** Several keys, including multi-key calls. */
    static History ofKeys(SplittableRandom random) {
        RandomHistory generator = new RandomHistory(random, 1, false);
        generator.keys = List.of("k", "l");
        return generator.small(false, true);
    }

    static History ofBoth(SplittableRandom random) {
        RandomHistory generator = new RandomHistory(random, random.nextInt(1, 5), random.nextInt(3) == 0);
        generator.keys = List.of("k", "l");
        return generator.small(true, true);
    }

    /** A valid history with about {@code overlap} concurrent calls. */
    static History ofMany(SplittableRandom random, int count, int capacity, boolean dropsOldest, int overlap) {
        RandomHistory generator = new RandomHistory(random, capacity, dropsOldest);
        generator.keys = List.of("k", "l", "m");
        generator.call(count, 6, 10L * count, 20 * overlap, true, true);
        generator.drain(count);
        return generator.history();
    }

    /** Polls the remaining elements one by one. */
    private void drain(int count) {
        long now = 20L * count;
        Draft draft;
        do {
            draft = new Draft();
            draft.session = "end";
            draft.from = now++;
            draft.to = now++;
            draft.operation = new Poll("q", 1, false);
            draft.outcome = onQueue(queueContents, draft.operation);
            drafts.add(draft);
        } while (!draft.outcome.equals(new Values(List.of())));
    }

    private History small(boolean queue, boolean map) {
        call(random.nextInt(2, 9), random.nextInt(1, 5), 12, random.nextInt(1, 12), queue, map);
        if (random.nextBoolean()) {
            falsify();
        }
        return history();
    }

    private void call(int count, int sessions, long end, int length, boolean queue, boolean map) {
        for (int i = 0; i < count; i++) {
            Draft draft = new Draft();
            draft.session = "s" + random.nextInt(sessions);
            draft.from = random.nextLong(end);
            draft.to = draft.from + random.nextInt(length);
            draft.operation = queue && (!map || random.nextBoolean()) ? queueOperation() : mapOperation();
            drafts.add(draft);
        }
        drafts.sort(Comparator.comparingLong(draft -> draft.from));
        order();
        execute();
    }

    private Operation queueOperation() {
        if (plain) {
            return random.nextBoolean() ? new Offer("q", List.of(++lastValue), true) : new Poll("q", 1, true);
        }
        return switch (random.nextInt(15)) {
            case 0 -> new Peek("q");
            case 1 -> new Size("q");
            case 2, 13 ->
                new Browse("q", random.nextInt(3) > 0 ? 0 : random.nextLong(1, lastValue + 2), random.nextInt(1, 5));
            case 14 -> random.nextBoolean() ? new Clear("q") : new Poll("q", 3, false);
            case 3, 4, 5, 6, 7 -> new Offer("q", values(), random.nextInt(8) == 0);
            default -> new Poll("q", random.nextInt(4) == 0 ? random.nextInt(1, 4) : 1, random.nextInt(8) == 0);
        };
    }

    private List<Long> values() {
        int count = random.nextInt(4) == 0 ? random.nextInt(2, 4) : 1;
        List<Long> values =
                LongStream.rangeClosed(lastValue + 1, lastValue + count).boxed().toList();
        lastValue += count;
        return values;
    }

    private Operation mapOperation() {
        String key = keys.get(random.nextInt(keys.size()));
        return switch (random.nextInt(8)) {
            case 0, 1 -> new Get("m", key);
            case 2 -> new Remove("m", key, random.nextInt(3) == 0 ? random.nextInt(1, 9) : -1);
            case 3 -> bulkMapOperation();
            default -> {
                Condition condition = random.nextBoolean() ? Condition.ALWAYS : Condition.values()[random.nextInt(4)];
                yield new Put(
                        "m", key, ++lastValue, condition, condition == Condition.VERSION ? random.nextInt(1, 9) : 0);
            }
        };
    }

    private Operation bulkMapOperation() {
        return switch (random.nextInt(6)) {
            case 0, 1 -> {
                List<String> subset = keys.subList(0, random.nextInt(1, keys.size() + 1));
                lastValue += subset.size();
                yield new PutAll(
                        "m",
                        subset,
                        LongStream.rangeClosed(lastValue - subset.size() + 1, lastValue)
                                .boxed()
                                .toList());
            }
            case 2 -> new ClearMap("m");
            case 3 -> keys.size() == 1 ? new ClearMap("m") : new MapSize("m");
            default -> new Page("m", random.nextInt(4) == 0 ? "k" : "", random.nextInt(1, 4));
        };
    }

    /** Picks the instant at which each call takes effect: within its interval, and in session order. */
    private void order() {
        Map<String, Long> last = new HashMap<>();
        for (Draft draft : drafts) {
            long earliest = Math.max(draft.from, last.getOrDefault(draft.session, 0L));
            draft.to = Math.max(draft.to, earliest);
            draft.instant = random.nextLong(earliest, draft.to + 1);
            last.put(draft.session, draft.instant);
        }
    }

    private void execute() {
        TreeMap<String, Entry> map = new TreeMap<>();
        long index = 0;
        List<Draft> sorted = new ArrayList<>(drafts);
        sorted.sort(Comparator.comparingLong(draft -> draft.instant));
        for (Draft draft : sorted) {
            index++;
            int fate = random.nextInt(10);
            if (fate == 0) {
                draft.outcome = random.nextBoolean() ? new NotExecuted() : new Unknown(); // not executed
                continue;
            }
            draft.outcome = draft.operation.name().equals("q")
                    ? onQueue(queueContents, draft.operation)
                    : onMap(map, draft.operation, index);
            if (fate == 1) {
                draft.outcome = new Unknown();
            }
        }
    }

    private Outcome onQueue(ArrayDeque<Long> queue, Operation operation) {
        if (operation instanceof Offer offer) {
            boolean fits = queue.size() + offer.values().size() <= capacity;
            if (dropsOldest && offer.values().size() <= capacity) {
                while (queue.size() + offer.values().size() > capacity) {
                    queue.remove();
                }
                fits = true;
            }
            if (fits) {
                queue.addAll(offer.values());
            }
            return new Flag(fits);
        }
        if (operation instanceof Poll poll) {
            List<Long> taken = new ArrayList<>();
            while (taken.size() < poll.max() && !queue.isEmpty()) {
                taken.add(queue.remove());
            }
            return new Values(taken);
        }
        if (operation instanceof Peek) {
            return new Values(queue.isEmpty() ? List.of() : List.of(queue.peek()));
        }
        if (operation instanceof Browse browse) {
            List<Long> all = List.copyOf(queue);
            return new Values(all.stream()
                    .skip(all.indexOf(browse.after()) + 1)
                    .limit(browse.max())
                    .toList());
        }
        if (operation instanceof Clear) {
            queue.clear();
            return new Done();
        }
        return new Count(queue.size());
    }

    private static Outcome onMap(TreeMap<String, Entry> map, Operation operation, long index) {
        if (operation instanceof PutAll all) {
            for (int i = 0; i < all.keys().size(); i++) {
                String key = all.keys().get(i);
                map.put(key, new Entry(key, all.values().get(i), index));
            }
            return new Done();
        }
        if (operation instanceof ClearMap) {
            map.clear();
            return new Done();
        }
        if (operation instanceof MapSize) {
            return new Count(map.size());
        }
        if (operation instanceof Page page) {
            return new Entries(map.tailMap(page.after(), false).values().stream()
                    .limit(page.max())
                    .toList());
        }
        String key = operation instanceof Get get
                ? get.key()
                : operation instanceof Put put ? put.key() : ((Remove) operation).key();
        Entry before = map.getOrDefault(key, new Entry(key, 0, 0));
        if (operation instanceof Get) {
            return new Value(before.value(), before.version());
        }
        boolean present = before.value() != 0;
        boolean holds;
        if (operation instanceof Put put) {
            holds = switch (put.condition()) {
                case ALWAYS -> true;
                case ABSENT -> !present;
                case PRESENT -> present;
                case VERSION -> present && before.version() == put.version();
            };
            if (holds) {
                map.put(key, new Entry(key, put.value(), index));
            }
        } else {
            long expectedVersion = ((Remove) operation).version();
            holds = present && (expectedVersion < 0 || expectedVersion == before.version());
            if (holds) {
                map.remove(key);
            }
        }
        return new Previous(holds, before.value(), before.version());
    }

    /** Applies one or two random changes. */
    private void falsify() {
        for (int changes = random.nextInt(1, 3); changes > 0; changes--) {
            Draft draft = drafts.get(random.nextInt(drafts.size()));
            Draft other = drafts.get(random.nextInt(drafts.size()));
            switch (random.nextInt(5)) {
                case 0 -> { // move the call in time
                    draft.from = random.nextInt(12);
                    draft.to = draft.from + random.nextInt(4);
                }
                case 1 -> draft.to = draft.from;
                case 2 -> { // swap the results of two calls
                    if (draft.operation.getClass() == other.operation.getClass()) {
                        Outcome outcome = draft.outcome;
                        draft.outcome = other.outcome;
                        other.outcome = outcome;
                    }
                }
                case 3 -> draft.session = other.session;
                default -> draft.outcome = falsified(draft);
            }
        }
    }

    private Outcome falsified(Draft draft) {
        if (draft.outcome instanceof Flag flag && draft.operation instanceof Offer) {
            return new Flag(!flag.done());
        }
        if (draft.outcome instanceof Count count) {
            return new Count(Math.max(0, count.count() + (random.nextBoolean() ? 1 : -1)));
        }
        if (draft.outcome instanceof Values values && draft.operation instanceof Browse && random.nextBoolean()) {
            List<Long> changed = new ArrayList<>(values.values());
            if (changed.isEmpty() || random.nextInt(4) == 0) {
                changed.add(random.nextLong(1, lastValue + 2));
            } else {
                changed.remove(random.nextInt(changed.size()));
            }
            return new Values(changed);
        }
        if (draft.outcome instanceof Entries page) {
            List<Entry> changed = new ArrayList<>(page.entries());
            if (!changed.isEmpty()) {
                changed.remove(random.nextInt(changed.size()));
            }
            return new Entries(changed);
        }
        if (draft.outcome instanceof Values && draft.operation instanceof Peek && random.nextBoolean()) {
            return new Values(List.of(random.nextLong(1, lastValue + 2)));
        }
        if (draft.outcome instanceof Values) {
            return new Values(List.of());
        }
        if (draft.outcome instanceof Previous previous) {
            return random.nextBoolean()
                    ? new Previous(!previous.done(), previous.value(), previous.version())
                    : new Previous(previous.done(), 0, 0);
        }
        return draft.outcome instanceof Value ? new Value(0, 0) : draft.outcome;
    }

    private History history() {
        History history = new History();
        history.add(new History.Queue("q", capacity, dropsOldest));
        history.addMap("m");
        drafts.sort(Comparator.comparingLong(draft -> draft.from));
        long number = 0;
        for (Draft draft : drafts) {
            if (plain && draft.operation instanceof Poll && draft.outcome instanceof Unknown) {
                draft.outcome = new NotExecuted();
            }
            history.add(new Call(++number, draft.session, draft.operation, draft.from, draft.to, draft.outcome));
        }
        return history;
    }
}
