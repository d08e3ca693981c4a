package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Follows a queue whose elements expire and whose size in bytes is bounded, by what its callers are answered. Elements are only offered and
 * polled there, so what is left of them is always a row that ends with the last one; it begins between two places, since an element
 * may expire up to a thousandth of the time too late [Q11].
 */
final class GoodsWatch {
    static final String QUEUE = "goods";

    private static final long GRAIN = 10_000_000;

    private record Element(long offered, int size) {}

    private final Watch watch;
    private final List<Element> elements = new ArrayList<>();

    /** Sequences that went to the dead letters of timed-out polls [S3]. */
    private final TreeSet<Long> skipped = new TreeSet<>();

    private @Nullable QueueSettings settings;
    private long time;

    /** Those before this one are gone. */
    private int begin;

    /** Those from this one on are there. */
    private int surely;

    GoodsWatch(Watch watch) {
        this.watch = watch;
    }

    /** An entry begins: it first moves what has expired. */
    void begins(long now) {
        time = now;
        while (begin < elements.size() && watch.deliveries.isLongOver(end(begin) + ttl() / 1_000 + 2 * GRAIN)) {
            begin++;
        }
        surely = Math.max(surely, begin);
        while (surely < elements.size() && watch.deliveries.isOver(end(surely))) {
            surely++;
        }
    }

    private long end(int element) {
        return elements.get(element).offered + ttl();
    }

    private long ttl() {
        Duration ttl = deliveries().elementTtl();
        return ttl == null ? Long.MAX_VALUE / 2 : ttl.toNanos();
    }

    private DeliverySettings deliveries() {
        return settings == null ? DeliverySettings.UNSET : settings.deliveries();
    }

    private long most() {
        Long most = deliveries().capacityBytes();
        return most == null ? Long.MAX_VALUE : most;
    }

    void executed(Action action, Result result) {
        if (action instanceof CatalogAction.CreateQueue create
                && settings == null
                && create.settings().name().equals(QUEUE)) {
            settings = create.settings();
        } else if (action instanceof QueueAction.Offer offer
                && offer.queue().equals(QUEUE)
                && result instanceof Result.Flag flag) {
            offered(offer.bodies(), flag.value());
        } else if (action instanceof QueueAction.Poll poll
                && poll.queue().equals(QUEUE)
                && result instanceof Result.Polled polled
                && polled.queue() > 0) { // otherwise the leader has found it empty by a read
            polled(polled.sequences());
        } else if (action instanceof DeliveryAction.AddDeadLetters bury
                && bury.queue().equals(QUEUE)
                && result instanceof Result.Flag) {
            bury.bodies().forEach(body -> skipped.add(1L + elements.size() + skipped.size()));
        } else if (action instanceof CompositeAction.Atomically step && result instanceof Result.Step came) {
            for (int i = 0; i < step.steps().size(); i++) {
                boolean isFull = came.verdict() == Result.Verdict.FULL && came.position() == i;
                if (isFull || came.verdict() == Result.Verdict.DONE) {
                    executed(step.steps().get(i), new Result.Flag(!isFull));
                }
            }
        }
    }

    private void offered(List<byte[]> bodies, boolean taken) {
        long more = bodies.stream().mapToLong(body -> body.length).sum();
        boolean drops = settings != null && settings.fullPolicy() == FullPolicy.DROP_OLDEST;
        if (!taken) {
            watch.require(
                    more > most() || !drops && bytesFrom(begin) + more > most(),
                    "[Q16]",
                    () -> "an offer of " + more + " bytes is refused at " + bytesFrom(begin) + " of " + most());
            return;
        }
        watch.require(
                more <= most() && (drops || bytesFrom(surely) + more <= most()),
                "[Q16]",
                () -> "an offer of " + more + " bytes is taken at " + bytesFrom(surely) + " of " + most());
        bodies.forEach(body -> elements.add(new Element(time, body.length)));
        while (drops && bytesFrom(begin) > most()) { // the oldest ones go, and not one more than necessary
            begin++;
        }
        surely = Math.max(begin, surely);
    }

    private long bytesFrom(int first) {
        return elements.subList(first, elements.size()).stream()
                .mapToLong(Element::size)
                .sum();
    }

    private void polled(List<Long> sequences) {
        long first = sequences.isEmpty()
                ? elements.size()
                : sequences.get(0) - 1 - skipped.headSet(sequences.get(0)).size();
        watch.require(
                first >= begin && first <= surely,
                "[Q11]",
                () -> "at " + time + " the first element is " + first + ", not from " + begin + " to " + surely);
        begin = (int) first + sequences.size();
        surely = Math.max(begin, surely);
    }
}
