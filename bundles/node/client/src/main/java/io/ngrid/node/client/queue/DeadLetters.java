package io.ngrid.node.client.queue;

import io.ngrid.api.CodecException;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.Payloads;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores, lists and redrives the dead letters of a queue. A polled element that cannot be decoded is stored as a dead
 * letter; if that fails too, its bytes are returned in the caller's exception.
 */
final class DeadLetters {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetters.class);
    /** Maximum number of elements that one action redrives. */
    private static final int PAGE = 1_000;

    /** A polled element that cannot be decoded. */
    record Letter(byte[] body, CodecException cause) {}

    private final String queue;
    private final ClusterCalls calls;
    private final GridClient client;
    private final LegacyDeadLetterQueue legacy;

    DeadLetters(String queue, GridClient client, ClusterCalls calls) {
        this.queue = queue;
        this.client = client;
        this.calls = calls;
        this.legacy = new LegacyDeadLetterQueue(queue, client, calls.timeoutNanos());
    }

    /**
     * Stores undecodable elements as dead letters.
     *
     * @param letters at least one element
     * @param decoded the elements of the same poll that were decoded
     * @return the exception to throw to the caller, once the outcome is known; never completes exceptionally
     */
    CompletableFuture<CodecException> store(List<Letter> letters, List<?> decoded) {
        String where = "among the dead letters of " + queue;
        String reason = ElementDecoder.causeOf(letters.getFirst().cause()).text(ElementDecoder.NOTE);
        // A poll can return far more than one write can hold.
        List<List<byte[]>> chunks =
                Payloads.chunks(letters.stream().map(Letter::body).toList(), Payloads::size);
        List<CompletableFuture<@Nullable String>> failures = chunks.stream()
                .map(bodies -> calls.writeInternal(
                        new DeliveryAction.AddDeadLetters(queue, bodies, reason), GridClient.WriteResult::flag))
                .map(DeadLetters::failureOf)
                .toList();
        return CompletableFuture.allOf(failures.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> {
                    List<byte[]> lost = new ArrayList<>();
                    String failure = null;
                    for (int i = 0; i < chunks.size(); i++) {
                        String current = failures.get(i).join();
                        if (current != null) {
                            failure = current;
                            lost.addAll(chunks.get(i));
                        }
                    }
                    return failure == null
                            ? kept(letters, decoded, where)
                            : lost(letters, lost, decoded, where, failure);
                });
    }

    /** Completes with null if the write has stored its elements. */
    private static CompletableFuture<@Nullable String> failureOf(CompletableFuture<Boolean> write) {
        return write.<@Nullable String>handle(
                (kept, error) -> error != null ? String.valueOf(error.getMessage()) : kept ? null : "it is full");
    }

    private CodecException kept(List<Letter> letters, List<?> decoded, String where) {
        LOG.warn("queue={} dead_letters={} kept=\"{}\" reason=\"{}\"", queue, letters.size(), where, reason(letters));
        return exception(letters, "; kept " + where, decoded, List.of());
    }

    private CodecException lost(
            List<Letter> letters, List<byte[]> lost, List<?> decoded, String where, String failure) {
        LOG.error(
                "queue={} dead_letters={} kept=no reason=\"{}\": they cannot be kept {}: {}",
                queue,
                lost.size(),
                reason(letters),
                where,
                failure);
        return exception(
                letters,
                "; it could not be kept " + where + " (" + failure + "), so its bytes are in this exception only",
                decoded,
                lost);
    }

    private static String reason(List<Letter> letters) {
        return String.valueOf(letters.getFirst().cause().getMessage());
    }

    private static CodecException exception(
            List<Letter> letters, String outcome, List<?> decoded, List<byte[]> undecoded) {
        CodecException result = new CodecException(
                reason(letters) + outcome, letters.getFirst().cause().getCause(), decoded, undecoded);
        letters.stream().skip(1).forEach(letter -> result.addSuppressed(letter.cause()));
        return result;
    }

    /** Moves up to {@code max} dead letters back to the queue, as far as its capacity allows. */
    long redrive(long max) {
        String letters = name();
        long moved = redrivePages(max);
        return moved < max && !legacy.name().equals(letters) ? moved + legacy.redrive(max - moved) : moved;
    }

    private long redrivePages(long max) {
        long moved = 0;
        Result.Redriven page = new Result.Redriven(0, 1, Long.MAX_VALUE);
        while (moved < max && page.next() != Result.Redriven.END) {
            int wanted = (int) Math.min(PAGE, max - moved);
            try {
                page = calls.write(
                        Result.Redriven.class,
                        new DeliveryAction.RedrivePage(queue, wanted, page.next(), page.cutoff()));
            } catch (NotExecutedException e) {
                return stopped(moved, e);
            }
            moved += page.count();
        }
        return moved;
    }

    /** A redrive whose earlier pages took effect must not report that it was not executed. A full memory ends it as a full queue does. */
    private long stopped(long moved, NotExecutedException cause) {
        if (moved == 0) {
            throw cause;
        }
        if (cause instanceof StorageFullException) {
            return moved;
        }
        throw new OutcomeUnknownException(
                "the redrive of queue " + queue + " stopped after " + moved
                        + " dead letters; repeat it for the others. Its next step was " + cause.getMessage(),
                cause);
    }

    /** The name of the dead-letter queue; empty if this queue is one itself. */
    private String name() {
        return calls.read(Answer.Deliveries.class, new Query.Deliveries(queue)).deadLetters();
    }

    /** Lists the metadata of dead letters, starting at a sequence. */
    List<DeadLetter> list(long sequence, int max) {
        String name = name();
        if (name.isEmpty()) { // this is itself a dead-letter queue
            name = queue;
        }
        return calls.read(Answer.DeadLetters.class, new Query.DeadLetters(name, sequence, max)).letters().stream()
                .map(letter -> new DeadLetter(
                        letter.sequence(),
                        letter.attempts(),
                        letter.reason(),
                        letter.node(),
                        Duration.ofNanos(letter.ageNanos())))
                .toList();
    }
}
