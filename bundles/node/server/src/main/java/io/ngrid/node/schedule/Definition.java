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
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;

/** What a file or an application declares for a schedule. Two definitions are the same if their digests are. Immutable. */
public final class Definition {
    /** Each occurrence writes the definition again. */
    static final int MAX_ELEMENT_BYTES = 8 << 10;

    final String name;
    final Occurrences occurrences;
    final Schedule.Missed missed;
    final String target;
    final UUID digest;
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
        this.digest = Digests.of(HexFormat.of().formatHex(ByteWriter.encode(this::write)));
    }

    private static CronFields parse(Schedule schedule) {
        try {
            return CronFields.parse(schedule.cron());
        } catch (ConfigurationException e) {
            throw new ConfigurationException(
                    "schedule " + schedule.name() + ": cron = " + Printable.value(schedule.cron())
                            + " is not allowed; allowed: " + CronFields.ALLOWED + " (" + e.getMessage() + ")",
                    e);
        }
    }

    static Definition ofText(Schedule schedule, String target, String element) {
        return new Definition(schedule, target, Codecs.string().encode(element), true);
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
                || offer.options().attachment().isPresent()) {
            throw new IllegalArgumentException(
                    "schedule " + schedule.name()
                            + " needs a result of offering or publishing, without a delay, a deduplication key or an attachment");
        }
        // The order of the headers may differ between nodes, and must not affect the digest.
        OfferOptions sorted = options(Envelope.of(Envelope.wrap(offer.element(), offer.options())));
        Definition definition = new Definition(
                schedule, offer.queue(), Envelope.wrap(offer.element().clone(), sorted), false);
        var unused = definition.offer(1, ""); // fails if there is no room for the schedule's own headers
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
        return new AtomicPart.OfferWithOptions(
                target,
                text ? TextElements.encode(Codecs.string().decode(body), codec, targetText()) : Envelope.payload(body),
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
        return Names.isTopic(target) ? "topic " + Names.unqualified(target) : "queue " + target;
    }

    void write(ByteWriter out) {
        out.string(occurrences.fields().text());
        out.string(occurrences.zone().getId());
        out.string(missed.name());
        out.string(target);
        out.bytes(body);
        out.bool(text);
    }

    static Definition read(String name, ByteReader in) {
        return new Definition(
                new Schedule(name, in.string(), ZoneId.of(in.string()), Schedule.Missed.valueOf(in.string())),
                in.string(),
                in.bytes(),
                in.bool());
    }

    /** Omits the element, which viewers of findings may not be allowed to read. */
    @Override
    public String toString() {
        return "'" + occurrences.fields().text() + "' in " + occurrences.zone() + " to " + targetText()
                + " with missed = " + Value.word(missed);
    }
}
