package io.ngrid.node.schedule;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.Printable;
import io.ngrid.api.Schedule;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.node.command.Envelope;
import io.ngrid.spi.Digests;
import io.ngrid.spi.settings.Value;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What a file or an application declares for a schedule. Two definitions are the same if their names and digests are. Immutable. */
public final class Definition {
    /** Each occurrence writes the definition again. */
    static final int MAX_ELEMENT_BYTES = 8 << 10;

    final String name;
    final Occurrences occurrences;
    final Schedule.Missed missed;
    final String target;
    final UUID digest;
    /** Ignores the order of an encoded element's bytes, because a set or a map in it can have another order in each JVM. */
    final UUID unorderedDigest;
    /** The element in its {@link Envelope}. */
    private final byte[] body;
    /** Whether the element is text from a file, which is converted for the codec of the target. */
    private final boolean text;

    private Definition(Schedule schedule, String target, byte[] body, boolean text) {
        if (body.length > MAX_ELEMENT_BYTES) {
            throw new IllegalArgumentException("the element of schedule " + schedule.name() + " has " + body.length
                    + " bytes with its options, and the limit is " + MAX_ELEMENT_BYTES
                    + ". Store the data in a map, and schedule its key");
        }
        this.name = schedule.name();
        this.occurrences = new Occurrences(parse(schedule), schedule.zone());
        this.missed = schedule.missed();
        this.target = target;
        this.body = body;
        this.text = text;
        this.digest = digest(body);
        byte[] sorted = body.clone();
        Arrays.sort(sorted);
        this.unorderedDigest = text ? digest : digest(sorted);
    }

    /** A definition that release 1.9.0 can have keeps the digest that it has there. */
    private UUID digest(byte[] element) {
        boolean dialect = occurrences.fields().dialect() != Schedule.Dialect.UNIX;
        return Digests.of(HexFormat.of().formatHex(ByteWriter.encode(out -> write(out, element, dialect))));
    }

    private static CronFields parse(Schedule schedule) {
        Value<CronFields> parser = CronFields.value(schedule.dialect());
        try {
            return parser.reader().apply(schedule.cron());
        } catch (ConfigurationException e) {
            throw new ConfigurationException(
                    "schedule " + schedule.name() + ": cron = " + Printable.value(schedule.cron())
                            + " is not allowed; allowed: " + parser.allowed() + " (" + e.getMessage() + ")",
                    e);
        }
    }

    static Definition ofText(Schedule schedule, String target, String element, OfferOptions options) {
        return new Definition(schedule, target, Envelope.wrap(Codecs.string().encode(element), options), true);
    }

    /** See {@link io.ngrid.api.NGridNode#schedule}. */
    public static Definition of(Schedule schedule, AtomicPart part) {
        if (Objects.requireNonNull(part, "offer") instanceof AtomicPart.Offer plain) {
            return of(
                    schedule,
                    new AtomicPart.OfferWithOptions(
                            plain.queue(), plain.element(), OfferOptions.NONE.withDelay(plain.delay())));
        }
        if (!(part instanceof AtomicPart.OfferWithOptions offer)
                || !offer.options().delay().isZero()
                || offer.options().deduplicationKey().isPresent()
                || offer.options().jobId().isPresent()
                || offer.options().attachment().isPresent()) {
            throw new IllegalArgumentException(
                    "schedule " + schedule.name()
                            + " needs a result of offering or publishing, without a delay, a deduplication key, a job ID or an attachment");
        }
        // The order of the headers may differ between nodes, and must not affect the digest.
        OfferOptions sorted = options(Envelope.of(Envelope.wrap(offer.element(), offer.options())));
        Definition definition = new Definition(
                schedule, offer.queue(), Envelope.wrap(offer.element().clone(), sorted), false);
        var _ = definition.offer(1, ""); // fails if there is no room for the schedule's own headers
        return definition;
    }

    private static OfferOptions options(Envelope envelope) {
        OfferOptions options = OfferOptions.NONE.withPriority(envelope.priority());
        for (Map.Entry<String, String> header : new TreeMap<>(envelope.headers()).entrySet()) {
            options = options.withHeader(header.getKey(), header.getValue());
        }
        String key = envelope.orderingKey();
        options = key == null ? options : options.withOrderingKey(key);
        return envelope.ttlNanos() == 0 ? options : options.withTimeToLive(Duration.ofNanos(envelope.ttlNanos()));
    }

    /**
     * The offer of one occurrence.
     *
     * @throws ConfigurationException if the element is text that the target's codec cannot read
     */
    public AtomicPart.OfferWithOptions offer(long dueMillis, String codec) {
        byte[] element = Envelope.payload(body);
        return new AtomicPart.OfferWithOptions(
                target,
                text ? TextElements.encode(Codecs.string().decode(element), codec, targetText()) : element,
                options(Envelope.of(body))
                        .withHeader(Schedule.NAME_HEADER, name)
                        .withHeader(
                                Schedule.DUE_HEADER,
                                Instant.ofEpochMilli(dueMillis).toString()));
    }

    public String name() {
        return name;
    }

    String targetText() {
        return targetText(target);
    }

    static String targetText(String target) {
        return Names.isTopic(target) ? "topic " + Names.unqualified(target) : "queue " + target;
    }

    void write(ByteWriter out) {
        write(out, body, true);
    }

    private void write(ByteWriter out, byte[] element, boolean withDialect) {
        out.string(occurrences.fields().text());
        out.string(occurrences.zone().getId());
        out.string(missed.name());
        if (withDialect) {
            out.string(occurrences.fields().dialect().name());
        }
        out.string(target);
        out.bytes(element);
        out.bool(text);
    }

    static Definition read(String name, ByteReader in, boolean withDialect) {
        return new Definition(
                new Schedule(
                        name,
                        in.string(),
                        ZoneId.of(in.string()),
                        Schedule.Missed.valueOf(in.string()),
                        withDialect ? Schedule.Dialect.valueOf(in.string()) : Schedule.Dialect.UNIX),
                in.string(),
                in.bytes(),
                in.bool());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Definition that && name.equals(that.name) && digest.equals(that.digest);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, digest);
    }

    /** Omits the element, which viewers of findings may not be allowed to read. */
    @Override
    public String toString() {
        Schedule.Dialect dialect = occurrences.fields().dialect();
        return "'" + occurrences.fields().text() + "'"
                + (dialect == Schedule.Dialect.UNIX ? "" : " (" + Value.word(dialect) + ")") + " in "
                + occurrences.zone() + " to " + targetText()
                + " with missed = " + Value.word(missed);
    }
}
