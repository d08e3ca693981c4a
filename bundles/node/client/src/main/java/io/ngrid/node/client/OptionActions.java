package io.ngrid.node.client;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Expiry;
import io.ngrid.api.JobId;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Slice;
import io.ngrid.spi.Digests;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.stream.Collectors;

/** Converts the API's options to actions. */
public final class OptionActions {
    /** Every publication needs the digests of the same few selectors, which can be long. */
    private static final Map<String, UUID> SELECTORS = Collections.synchronizedMap(new WeakHashMap<>());

    private OptionActions() {}

    public static QueueAction.OfferWith offer(String queue, byte[] payload, OfferOptions options) {
        checkJob(queue, options);
        Set<UUID> unmatched = options.unmatchedSelectors().isEmpty() || !Names.isTopic(queue)
                ? Set.of()
                : options.unmatchedSelectors().stream()
                        .map(text -> SELECTORS.computeIfAbsent(text, Digests::of))
                        .collect(Collectors.toSet());
        QueueAction.OfferWith offer = new QueueAction.OfferWith(
                queue,
                Slice.of(Envelope.wrap(payload, options)),
                options.deduplicationKey().map(Digests::of).orElse(null),
                DurationLimits.delay(options.delay()),
                false,
                unmatched,
                options.isReplacing());
        if (offer.bytes() > Action.MAX_BYTES) {
            throw new IllegalArgumentException("an element of " + offer.bytes()
                    + " bytes with its options: one operation is limited to " + Action.MAX_BYTES
                    + " bytes (8 MiB)");
        }
        return offer;
    }

    /** Refuses a job ID for a topic, whose copies could not all be replaced or kept alike. */
    public static void checkJob(String queue, OfferOptions options) {
        if (Names.isTopic(queue) && options.jobId().isPresent()) {
            throw new IllegalArgumentException("a publication to topic " + Names.unqualified(queue)
                    + " cannot have a job ID: offer the element to a queue or subscription instead");
        }
    }

    public static ElementAction.CancelJob cancel(String queue, JobId job) {
        return new ElementAction.CancelJob(queue, Envelope.digest(Objects.requireNonNull(job, "job")));
    }

    /** Combines offers into one action, and checks its size. */
    public static CompositeAction.OfferEach batch(List<QueueAction.OfferWith> offers) {
        CompositeAction.OfferEach batch = new CompositeAction.OfferEach(offers);
        Payloads.checkBatch(batch);
        return batch;
    }

    /** The result of each offer of a batch. */
    public static List<OfferResult> results(CompositeAction.OfferEach batch, GridClient.WriteResult response) {
        List<Result.Offered> offers =
                Failures.expect(Result.OfferedEach.class, response).offers();
        return offers.isEmpty()
                ? Collections.nCopies(batch.offers().size(), new OfferResult(OfferResult.Status.FULL, 0))
                : offers.stream().map(OptionActions::result).toList();
    }

    public static OfferResult result(GridClient.WriteResult response) {
        return result(Failures.expect(Result.Offered.class, response));
    }

    private static OfferResult result(Result.Offered offered) {
        OfferResult.Status status = switch (offered.verdict()) {
            case DONE -> OfferResult.Status.ADDED;
            case DUPLICATE -> OfferResult.Status.DUPLICATE;
            case FULL, KEY_FULL -> OfferResult.Status.FULL;
            case KEPT -> OfferResult.Status.KEPT;
            default -> throw new IllegalStateException("an offer returned " + offered);
        };
        return new OfferResult(status, offered.sequence());
    }

    public static MapAction.PutWithExpiry put(MapAction.Put put, Expiry expiry) {
        return new MapAction.PutWithExpiry(put, ttlNanos(expiry), expiry.keepExisting());
    }

    public static MapAction.Add add(AtomicPart.Add part) {
        return new MapAction.Add(
                part.map(),
                part.key(),
                part.delta(),
                ttlNanos(part.expiry()),
                part.expiry().keepExisting());
    }

    private static long ttlNanos(Expiry expiry) {
        Duration ttl = expiry.ttl();
        return ttl == null ? 0 : DurationLimits.ttl(ttl);
    }
}
