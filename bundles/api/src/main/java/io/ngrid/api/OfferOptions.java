package io.ngrid.api;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The options of an {@linkplain DistributedQueue#offer(Object, OfferOptions) offer}. Immutable; start from
 * {@link #NONE}:
 *
 * <pre>{@code
 * queue.offer(order, OfferOptions.NONE.withDeduplicationKey(order.id()).withOrderingKey(order.account()));
 * }</pre>
 *
 * @since 1.4
 */
public final class OfferOptions {
    /** The maximum length of an ordering key. */
    public static final int MAX_ORDERING_KEY = 256;

    /** The maximum number of headers. */
    public static final int MAX_HEADERS = 16;

    /** The maximum total length of the names and values of the headers. */
    public static final int MAX_HEADER_LENGTH = 4_096;

    /**
     * The highest priority. The lowest is 0.
     *
     * @since 1.5
     */
    public static final int MAX_PRIORITY = 9;

    /**
     * The priority of an element that is offered without one.
     *
     * @since 1.5
     */
    public static final int DEFAULT_PRIORITY = 4;

    private static final Duration MIN_TTL = Duration.ofMillis(1);
    private static final Duration MAX_TTL = Duration.ofDays(3_660);

    /** No options. */
    public static final OfferOptions NONE =
            new OfferOptions(null, null, Map.of(), Duration.ZERO, DEFAULT_PRIORITY, null, Extras.NONE);

    private final @Nullable String deduplicationKey;
    private final @Nullable String orderingKey;
    private final Map<String, String> headers;
    private final Duration delay;
    private final int priority;
    private final @Nullable Duration timeToLive;
    private final Extras extras;

    /** The options that few offers have. */
    @SuppressWarnings("ArrayRecordComponent") // The array is private, and the record is never compared.
    private record Extras(
            byte @Nullable [] attachment,
            Map<String, String> headers,
            boolean duplicateOmitted,
            Set<String> unmatched,
            @Nullable JobId job,
            boolean replacing) {
        static final Extras NONE = new Extras(null, Map.of(), false, Set.of(), null, false);
    }

    private OfferOptions(
            @Nullable String deduplicationKey,
            @Nullable String orderingKey,
            Map<String, String> headers,
            Duration delay,
            int priority,
            @Nullable Duration timeToLive,
            Extras extras) {
        this.deduplicationKey = deduplicationKey;
        this.orderingKey = orderingKey;
        this.headers = headers;
        this.delay = delay;
        this.priority = priority;
        this.timeToLive = timeToLive;
        this.extras = extras;
    }

    /**
     * Makes the offer a duplicate if the queue has added an element with this key within its {@code dedup.window}.
     *
     * @param key any string; the cluster stores a 128-bit digest of it
     */
    public OfferOptions withDeduplicationKey(String key) {
        return new OfferOptions(
                Objects.requireNonNull(key, "key"), orderingKey, headers, delay, priority, timeToLive, extras);
    }

    /**
     * Delivers the element only after all earlier elements with this key have left the queue.
     * @param key 1 to {@value #MAX_ORDERING_KEY} characters
     * @throws IllegalArgumentException if these options have a {@link JobId} with another key, or with none
     */
    public OfferOptions withOrderingKey(String key) {
        checkOrderingKey(key);
        JobId job = extras.job();
        if (job != null) {
            requireKeyOf(job, key);
        }
        return new OfferOptions(deduplicationKey, key, headers, delay, priority, timeToLive, extras);
    }

    static void checkOrderingKey(String key) {
        if (key.isEmpty() || key.length() > MAX_ORDERING_KEY) {
            throw new IllegalArgumentException(
                    "an ordering key of " + key.length() + " characters is not allowed: 1 to " + MAX_ORDERING_KEY);
        }
        var _ = wellFormed(key);
    }

    /**
     * Gives the element a job ID, and removes the element that has this ID, with its delay and its attempts. If that one is in flight, it may
     * finish, but is not retried. Use this to reschedule or debounce a job. A topic refuses this option.
     *
     * @param job the ID, which also sets the ordering key
     * @throws IllegalArgumentException if these options have another ordering key
     * @since 1.13
     */
    public OfferOptions replacing(JobId job) {
        return withJob(job, true);
    }

    /**
     * Gives the element a job ID, and adds nothing if an element with this ID is waiting: the result is then {@link OfferResult.Status#KEPT}. If
     * that element is in flight, this option acts like {@link #replacing}, so that the job runs again. A topic refuses this option.
     *
     * @param job the ID, which also sets the ordering key
     * @throws IllegalArgumentException if these options have another ordering key
     * @since 1.13
     */
    public OfferOptions keeping(JobId job) {
        return withJob(job, false);
    }

    private OfferOptions withJob(JobId job, boolean replacing) {
        Objects.requireNonNull(job, "job");
        if (orderingKey != null && extras.job() == null) {
            requireKeyOf(job, orderingKey);
        }
        Extras changed = new Extras(
                extras.attachment(), extras.headers(), extras.duplicateOmitted(), extras.unmatched(), job, replacing);
        return new OfferOptions(deduplicationKey, job.orderingKey(), headers, delay, priority, timeToLive, changed);
    }

    private static void requireKeyOf(JobId job, String key) {
        if (!key.equals(job.orderingKey())) {
            throw new IllegalArgumentException("the ordering key " + Printable.value(key) + " is not that of " + job
                    + ": a job ID includes its key, so pass the key only to JobId.of(key, id)");
        }
    }

    /**
     * Returns the job ID.
     *
     * @return the ID, if any
     * @since 1.13
     */
    public Optional<JobId> jobId() {
        return Optional.ofNullable(extras.job());
    }

    /**
     * Returns whether the offer replaces a waiting element with its job ID.
     *
     * @return {@code true} after {@link #replacing}
     * @since 1.13
     */
    public boolean isReplacing() {
        return extras.replacing();
    }

    /**
     * Adds or replaces a header. An element can have {@value #MAX_HEADERS} headers with {@value #MAX_HEADER_LENGTH}
     * characters in total.
     *
     * @param name the name; not empty
     * @param value the value
     */
    public OfferOptions withHeader(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(wellFormed(name), wellFormed(value));
        long length = more.entrySet().stream()
                .mapToLong(header ->
                        (long) header.getKey().length() + header.getValue().length())
                .sum();
        if (name.isEmpty() || more.size() > MAX_HEADERS || length > MAX_HEADER_LENGTH) {
            throw new IllegalArgumentException(
                    "header '" + Printable.value(name) + "' is not allowed: an element can have " + MAX_HEADERS
                            + " named headers with " + MAX_HEADER_LENGTH + " characters in total");
        }
        return new OfferOptions(
                deduplicationKey, orderingKey, Collections.unmodifiableMap(more), delay, priority, timeToLive, extras);
    }

    /**
     * Makes the element available only after a delay.
     *
     * @param time zero to {@link Delivery#MAX_DELAY}
     */
    public OfferOptions withDelay(Duration time) {
        if (time.isNegative() || time.compareTo(Delivery.MAX_DELAY) > 0) {
            throw new IllegalArgumentException(
                    "a delay of " + Printable.duration(time) + " is not allowed: 0 to 366 days");
        }
        return new OfferOptions(deduplicationKey, orderingKey, headers, time, priority, timeToLive, extras);
    }

    /**
     * Delivers the element before all ready elements with a lower priority. It never overtakes an element with its
     * ordering key, and a strict queue ignores priorities.
     *
     * @param value 0 to {@value #MAX_PRIORITY}
     * @since 1.5
     */
    public OfferOptions withPriority(int value) {
        if (value < 0 || value > MAX_PRIORITY) {
            throw new IllegalArgumentException("a priority of " + value + " is not allowed: 0 to " + MAX_PRIORITY);
        }
        return new OfferOptions(deduplicationKey, orderingKey, headers, delay, value, timeToLive, extras);
    }

    /**
     * Lets the element expire after a time that runs from the offer, also during a delay. If the queue has an
     * {@code element.ttl}, the shorter one applies.
     *
     * @param time 1 ms to 3,660 days; must be longer than the delay
     * @since 1.5
     */
    public OfferOptions withTimeToLive(Duration time) {
        if (Objects.requireNonNull(time, "time to live").compareTo(MIN_TTL) < 0 || time.compareTo(MAX_TTL) > 0) {
            throw new IllegalArgumentException(
                    "a time to live of " + Printable.duration(time) + " is not allowed: 1 ms to 3660 days");
        }
        return new OfferOptions(deduplicationKey, orderingKey, headers, delay, priority, time, extras);
    }

    /**
     * Stores opaque bytes with the element, such as the parts of a message that are not its body. They and their
     * headers are exempt from the limits of {@link #withHeader}, but count toward the size of the element. Replaces an
     * earlier attachment and its headers.
     *
     * @param attachment the bytes, which are copied; may be empty
     * @param described headers that describe the attachment. Consumers and filters see them like other headers;
     *     {@link #withHeader} takes precedence for the same name. An offer fails if a name or value exceeds 64 KiB in
     *     UTF-8
     * @throws IllegalArgumentException if a name is empty, or a name or value contains an unpaired surrogate
     * @since 1.5
     */
    public OfferOptions withAttachment(byte[] attachment, Map<String, String> described) {
        Map<String, String> copy = new LinkedHashMap<>();
        described.forEach((name, value) -> copy.put(wellFormed(name), wellFormed(value)));
        if (copy.containsKey("")) {
            throw new IllegalArgumentException("a header of an attachment must have a name");
        }
        return with(new Extras(
                attachment.clone(),
                Collections.unmodifiableMap(copy),
                extras.duplicateOmitted(),
                extras.unmatched(),
                extras.job(),
                extras.replacing()));
    }

    /**
     * Lets an {@linkplain Grid#atomically atomic operation} leave this offer out if it is a duplicate, also of an
     * earlier part, and apply the other parts. Without this option, a duplicate fails the whole operation. It has no
     * effect on other offers, and is not stored.
     *
     * @since 1.5
     */
    public OfferOptions withDuplicateOmitted() {
        return with(new Extras(
                extras.attachment(), extras.headers(), true, extras.unmatched(), extras.job(), extras.replacing()));
    }

    /**
     * Keeps a publication out of the subscriptions whose filter is one of these
     * {@linkplain HeaderFilter#selector(String) selectors}. The node adds the JMS selectors that it finds unmatched,
     * so only a gateway that evaluates selectors itself needs this option. It replaces earlier selectors, has no effect
     * on an offer to a queue, and is not stored.
     *
     * <p>This method is infrastructure for gateways. Applications do not need it.
     *
     * @param selectors the exact texts of the selectors that the publication does not match
     * @since 1.5
     */
    public OfferOptions withUnmatchedSelectors(Collection<String> selectors) {
        return with(new Extras(
                extras.attachment(),
                extras.headers(),
                extras.duplicateOmitted(),
                Set.copyOf(selectors),
                extras.job(),
                extras.replacing()));
    }

    private OfferOptions with(Extras changed) {
        return new OfferOptions(deduplicationKey, orderingKey, headers, delay, priority, timeToLive, changed);
    }

    /**
     * Returns the attachment.
     *
     * @return a copy of the bytes, if any
     * @since 1.5
     */
    public Optional<byte[]> attachment() {
        return Optional.ofNullable(extras.attachment()).map(byte[]::clone);
    }

    /**
     * Returns the headers that describe the attachment.
     *
     * @return an unmodifiable map, in the given order
     * @since 1.5
     */
    public Map<String, String> attachmentHeaders() {
        return extras.headers();
    }

    /**
     * Returns whether an atomic operation leaves the offer out if it is a duplicate.
     *
     * @return {@code true} after {@link #withDuplicateOmitted}
     * @since 1.5
     */
    public boolean isDuplicateOmitted() {
        return extras.duplicateOmitted();
    }

    /**
     * Returns the selectors that the publication does not match.
     *
     * @return an unmodifiable set
     * @since 1.5
     */
    public Set<String> unmatchedSelectors() {
        return extras.unmatched();
    }

    /**
     * Returns the priority.
     *
     * @return 0 to {@value #MAX_PRIORITY}
     * @since 1.5
     */
    public int priority() {
        return priority;
    }

    /**
     * Returns the time to live.
     *
     * @return the time, if any
     * @since 1.5
     */
    public Optional<Duration> timeToLive() {
        return Optional.ofNullable(timeToLive);
    }

    /**
     * Returns the deduplication key.
     *
     * @return the key, if any
     */
    public Optional<String> deduplicationKey() {
        return Optional.ofNullable(deduplicationKey);
    }

    /**
     * Returns the ordering key.
     *
     * @return the key, if any
     */
    public Optional<String> orderingKey() {
        return Optional.ofNullable(orderingKey);
    }

    /**
     * Returns the headers, without {@linkplain #attachmentHeaders those of the attachment}.
     *
     * @return an unmodifiable map, in the order of addition
     */
    public Map<String, String> headers() {
        return headers;
    }

    /**
     * Returns the delay.
     *
     * @return the delay, or zero
     */
    public Duration delay() {
        return delay;
    }

    /** UTF-8 cannot store an unpaired surrogate, so different keys could otherwise become equal. */
    static String wellFormed(String text) {
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            if (Character.getType(text.codePointAt(i)) == Character.SURROGATE) {
                throw new IllegalArgumentException("'" + Printable.value(text) + "' contains an unpaired surrogate");
            }
        }
        return text;
    }
}
