package io.ngrid.node.client;

import io.ngrid.api.CodecException;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.NotExecutedException;
import io.ngrid.node.state.Action;
import io.ngrid.node.state.Answer;
import io.ngrid.node.state.DeliveryAction;
import io.ngrid.node.state.Query;
import io.ngrid.node.state.Result;
import io.ngrid.spi.FeatureLevel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Elements of a queue that nobody could handle. What was polled and cannot be decoded here is kept among them; if that is impossible
 * too, it is in the caller's exception.
 */
final class DeadLetters {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetters.class);
    /** Most that one action puts back. */
    private static final int PAGE = 1_000;

    /** An element that was taken and cannot be decoded. */
    record Letter(byte[] body, CodecException why) {}

    private final String queue;
    private final ClusterCalls door;
    private final GridClient client;
    private final LetterQueue former;

    DeadLetters(String queue, GridClient client, ClusterCalls door) {
        this.queue = queue;
        this.client = client;
        this.door = door;
        this.former = new LetterQueue(queue, client, door.timeoutNanos());
    }

    /**
     * Keeps elements.
     *
     * @param letters the elements, at least one
     * @param others the elements that were taken with them and can be decoded
     * @return what the caller is told, when it is known whether they are kept; never fails
     */
    CompletableFuture<CodecException> keep(List<Letter> letters, List<?> others) {
        CompletableFuture<CodecException> told = new CompletableFuture<>();
        List<byte[]> bodies = letters.stream().map(Letter::body).toList();
        boolean shared = client.level() >= FeatureLevel.DELIVERIES;
        String where = shared ? "among the dead letters of " + queue : "in queue " + former.name();
        CompletableFuture<Boolean> keeping = shared
                ? door.writingInternally(
                        new DeliveryAction.Bury(queue, bodies, DeliveryAction.shortened(reason(letters))),
                        done -> Failures.expect(Result.Flag.class, done).value())
                : former.offer(bodies);
        keeping.whenComplete((kept, error) -> told.complete(
                Boolean.TRUE.equals(kept) ? kept(letters, others, where) : lost(letters, others, where, error)));
        return told;
    }

    private CodecException kept(List<Letter> letters, List<?> others, String where) {
        LOG.warn("queue={} dead_letters={} kept=\"{}\" reason=\"{}\"", queue, letters.size(), where, reason(letters));
        return exception(letters, "; kept " + where, others, List.of());
    }

    private CodecException lost(List<Letter> letters, List<?> others, String where, @Nullable Throwable error) {
        String why = error == null ? "it is full" : String.valueOf(error.getMessage());
        LOG.error(
                "queue={} dead_letters={} kept=no reason=\"{}\": they cannot be kept {}: {}",
                queue,
                letters.size(),
                reason(letters),
                where,
                why);
        return exception(
                letters,
                "; it could not be kept " + where + " (" + why + "), so its bytes are in this exception only",
                others,
                letters.stream().map(Letter::body).toList());
    }

    private static String reason(List<Letter> letters) {
        return String.valueOf(letters.get(0).why().getMessage());
    }

    private static CodecException exception(
            List<Letter> letters, String outcome, List<?> others, List<byte[]> undecoded) {
        CodecException told = new CodecException(
                reason(letters) + outcome, letters.get(0).why().getCause(), others, undecoded);
        letters.stream().skip(1).forEach(letter -> told.addSuppressed(letter.why()));
        return told;
    }

    /** Puts elements back, up to a number and as far as there is room. */
    long redrive(long max) {
        int level = door.level(new Query.QueueSize(queue));
        if (level < Action.SECOND_LEVEL) {
            throw new NotExecutedException(
                    "not executed: not all nodes know how to put dead letters back; upgrade them, or"
                            + " wait until the upgrade has settled (upgrade.settle)");
        }
        if (level < FeatureLevel.DELIVERIES) {
            return former.redrive(max);
        }
        String letters = name();
        long moved = level >= FeatureLevel.PAGED_REDRIVE ? redrivePages(max) : redriveLowest(letters, max);
        return moved < max && !former.name().equals(letters) ? moved + former.redrive(max - moved) : moved;
    }

    private long redrivePages(long max) {
        long moved = 0;
        Result.Redriven page = new Result.Redriven(0, 1, Long.MAX_VALUE);
        while (moved < max && page.next() != Result.Redriven.END) {
            int wanted = (int) Math.min(PAGE, max - moved);
            page = Failures.expect(
                    Result.Redriven.class,
                    door.write(new DeliveryAction.RedrivePage(queue, wanted, page.next(), page.cutoff())));
            moved += page.count();
        }
        return moved;
    }

    /** Older levels have no cursor, so only the initial count ends the loop if a worker rejects the elements again. */
    private long redriveLowest(String letters, long limit) {
        long max = letters.isEmpty() // a dead-letter queue: the cluster refuses, and names the right queue
                ? limit
                : Math.min(
                        limit,
                        Failures.expect(Answer.Count.class, door.read(new Query.QueueSize(letters)))
                                .value());
        long moved = 0;
        while (moved < max) {
            int wanted = (int) Math.min(PAGE, max - moved);
            GridClient.Done done = door.write(new DeliveryAction.Redrive(queue, wanted));
            long count = Failures.expect(Result.Count.class, done).value();
            moved += count;
            if (count < wanted) {
                break;
            }
        }
        return moved;
    }

    /** Name of the queue that has them. */
    private String name() {
        return Failures.expect(Answer.Deliveries.class, door.read(new Query.Deliveries(queue)))
                .deadLetters();
    }

    /** Why elements are dead letters, from a sequence on. */
    List<DeadLetter> list(long sequence, int max) {
        Failures.requireLevel(client, door.level(new Query.QueueSize(queue)), "lists of dead letters");
        String name = name();
        if (name.isEmpty()) { // it is one itself
            name = queue;
        }
        return Failures.expect(Answer.Letters.class, door.read(new Query.Letters(name, sequence, max)))
                .letters()
                .stream()
                .map(letter -> new DeadLetter(
                        letter.sequence(),
                        letter.attempts(),
                        letter.reason(),
                        letter.node(),
                        Duration.ofNanos(letter.ageNanos())))
                .toList();
    }
}
