package io.ngrid.node.backup.json;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.backup.content.ContentSink;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.command.SavedEntry;
import io.ngrid.node.command.SavedKey;
import io.ngrid.node.command.SavedProducer;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.settings.DeliveryOrder;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes queues and maps as JSON Lines: a header with the totals, a line of settings for each queue or map followed by
 * one line per element or entry, and one line per producer.
 *
 * <p>The members {@code elementBase64}, {@code keyBase64} and {@code valueBase64} hold the stored bytes. Next to one of
 * them, the member without the suffix is for display only. On its own, that member holds the text of codec
 * {@code string} or {@code json}.
 */
public final class JsonLinesWriter implements ContentSink {
    /** The version in the header. Version 1 had no header. */
    static final int VERSION = 2;

    static final String BASE64 = "Base64";

    /** Objects that render to more characters are written in base64 only. */
    private static final int MAX_RENDERED_LENGTH = 1 << 20;

    /** The order of the members is part of the format, because exports are compared as text. */
    private static final List<Setting<QueueSettings, ?>> QUEUE_MEMBERS = Settings.QUEUE.startingWith(
            "codec",
            "classes",
            "capacity",
            "full.policy",
            "max.deliveries",
            "element.ttl",
            "capacity.bytes",
            "order",
            "dedup.window");

    static final List<Setting<QueueSettings, ?>> TOPIC_MEMBERS = QUEUE_MEMBERS.stream()
            .filter(setting -> List.of("codec", "classes", "dedup.window").contains(setting.key()))
            .toList();

    private final Writer out;
    private final @Nullable ClassLoader classes;
    private final Consumer<String> notes;
    private String name = "";
    private String deadLetterQueue = "";
    private Codec<?> elements = Codecs.bytes();
    private Codec<?> keys = Codecs.bytes();
    private boolean warned;

    /**
     * Creates a writer.
     *
     * @param classes loads the classes of codec {@code kryo}; if null, such objects are written in base64 only
     * @param notes receives warnings about objects that cannot be rendered
     */
    public JsonLinesWriter(Writer out, @Nullable ClassLoader classes, Consumer<String> notes) {
        this.out = out;
        this.classes = classes;
        this.notes = notes;
    }

    @Override
    public void begin(long queues, long topics, long maps, long producers) {
        write(new Line("export", VERSION)
                .put("queues", queues)
                .put("topics", topics > 0 ? topics : null)
                .put("maps", maps)
                .put("producers", producers));
    }

    @Override
    public void queue(Queue queue) {
        QueueSettings settings = queue.settings();
        name = settings.name();
        deadLetterQueue = Objects.requireNonNullElse(queue.deadLetterQueue(), name + ".dlq");
        warned = false;
        if (Names.isTopic(name)) {
            write(ownerLine()
                    .putAll(TOPIC_MEMBERS, settings)
                    .put("level", queue.level())
                    .put("dedupKeys", queue.dedupKeys() > 0 ? queue.dedupKeys() : null)
                    .put("declarations", text(queue.declarations())));
            return;
        }
        elements = codec("queue " + name, settings.codec(), settings.classes());
        Provenance provenance = queue.provenance();
        write(new Line("queue", name)
                .putAll(QUEUE_MEMBERS, settings)
                .put("provenance", provenance == null ? null : Value.word(provenance.kind()))
                .put("creator", provenance == null || provenance.user().isEmpty() ? null : provenance.user())
                .put("clientId", provenance == null || provenance.clientId().isEmpty() ? null : provenance.clientId())
                .put("subscriptionName", provenance == null || provenance.name().isEmpty() ? null : provenance.name())
                .put("paused", queue.paused() ? true : null)
                .put("level", queue.level())
                .put("elements", queue.elements() == UNKNOWN ? null : queue.elements())
                .put("deadLetters", queue.deadLetters() > 0 ? queue.deadLetters() : null)
                .put("dedupKeys", queue.dedupKeys() > 0 ? queue.dedupKeys() : null)
                .put("declarations", text(queue.declarations())));
    }

    private static @Nullable String text(DeclarationRecord record) {
        return record.equals(DeclarationRecord.EMPTY)
                ? null
                : Base64.getEncoder().encodeToString(ByteWriter.encode(record::write));
    }

    private Line ownerLine() {
        return new Line(Names.isTopic(name) ? "topic" : "queue", Names.unqualified(name));
    }

    @Override
    public void element(SavedElement element) {
        SavedElement.DeadLetter letter = element.deadLetter();
        // Scripts select lines by "queue", and must not mistake a dead letter for an element.
        Line line = new Line("queue", letter == null ? name : deadLetterQueue);
        value(line, "element", elements, Envelope.payload(element.body()));
        Envelope envelope = Envelope.of(element.body());
        line.put("orderingKey", envelope.orderingKey())
                .put("jobId", envelope.job())
                .put("headers", envelope.headers().isEmpty() ? null : envelope.headers())
                .put("priority", envelope.priority() == OfferOptions.DEFAULT_PRIORITY ? null : envelope.priority())
                .put("timeToLive", envelope.ttlNanos() == 0 ? null : Duration.ofNanos(envelope.ttlNanos()))
                .put(
                        "attachment",
                        envelope.copyOfAttachment()
                                .map(Base64.getEncoder()::encodeToString)
                                .orElse(null));
        if (letter != null) {
            line.put("deadLetterOf", name)
                    .put("reason", letter.reason())
                    .put("failedAttempts", letter.attempts())
                    .put("age", Duration.ofNanos(letter.ageNanos()))
                    .put("stackTrace", letter.stackTrace().isEmpty() ? null : letter.stackTrace());
        }
        if (element.attempts() > 0) {
            line.put("attempts", element.attempts());
        }
        if (!element.lastError().isEmpty()) {
            line.put("lastError", element.lastError());
        }
        if (element.delayNanos() > 0) {
            line.put(element.retry() ? "retryDelay" : "delay", Duration.ofNanos(element.delayNanos()));
        }
        write(ttl(line, element.ttlNanos()).put("node", element.node()));
    }

    private static Line ttl(Line line, long nanos) {
        return nanos == RestoreAction.DEFAULT_TTL
                ? line
                : line.put("ttl", nanos == RestoreAction.NO_TTL ? "none" : Duration.ofNanos(nanos));
    }

    @Override
    public void key(SavedKey key) {
        write(ownerLine().put("dedupDigest", key.digest().toString()).put("age", Duration.ofNanos(key.ageNanos())));
    }

    @Override
    public void lastToken(long token) {
        write(new Line("lastToken", token));
    }

    @Override
    public void map(Map map) {
        MapSettings settings = map.settings();
        name = settings.name();
        warned = false;
        keys = codec("map " + name, settings.keyCodec(), settings.keyClasses());
        elements = codec("map " + name, settings.valueCodec(), settings.valueClasses());
        write(new Line("map", name)
                .putAll(Settings.MAP.all(), settings)
                .put("level", map.level())
                .put("keyLevel", map.keyLevel())
                .put("entries", map.entries())
                .put("declarations", text(map.declarations())));
    }

    @Override
    public void entry(SavedEntry entry) {
        Line line = value(new Line("map", name), "key", keys, entry.key());
        write(ttl(value(line, "value", elements, entry.value()), entry.ttlNanos()));
    }

    @Override
    public void producer(SavedProducer producer) {
        Line line = new Line("producer", producer.name()).put("sequence", producer.sequence());
        if (producer.result() instanceof Result.Step step) {
            line.put("status", status(step.verdict())).put("position", step.position());
        } else {
            line.put("offeredTo", producer.target()).put("added", ((Result.Flag) producer.result()).value());
        }
        write(line.put("idle", Duration.ofNanos(producer.idleNanos())));
    }

    static String status(Result.Verdict verdict) {
        return switch (verdict) {
            case DONE -> "done";
            case CHANGED -> "changed";
            case FULL, KEY_FULL -> "full";
            case KEPT -> throw new IllegalArgumentException("no step has the verdict " + verdict);
            case STALE -> "stale";
            case DUPLICATE -> "duplicate";
            case LOCK_LOST -> "lock-lost";
        };
    }

    @Override
    public void end() {
        try {
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(Line line) {
        try {
            out.write(ObjectRenderer.of(line.members) + '\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Line value(Line line, String member, Codec<?> codec, byte[] body) {
        Object object = decoded(codec, body);
        if (codec == Codecs.string() && object instanceof String text) {
            return line.put(member, text);
        }
        String rendered =
                codec == Codecs.bytes() || object == body ? null : ObjectRenderer.of(object, MAX_RENDERED_LENGTH);
        if (rendered != null) {
            line.put(member, new ObjectRenderer.Rendered(rendered));
        }
        return line.put(member + BASE64, Base64.getEncoder().encodeToString(body));
    }

    /** Decodes a body, or returns the array itself if decoding fails. */
    private Object decoded(Codec<?> codec, byte[] body) {
        try {
            return codec.decode(body);
        } catch (CodecException e) {
            if (!warned) { // warn once, because a mismatched class fails for every element
                warned = true;
                notes.accept(name + ": bytes that its codec cannot decode are written in base64 only; the first: "
                        + e.getMessage());
            }
            return body;
        }
    }

    private Codec<?> codec(String where, String codec, List<String> names) {
        if (JsonMembers.isText(codec)) {
            return Codecs.string();
        }
        if (codec.equals("kryo") && classes != null) {
            try {
                return Codecs.kryo(classes, ClassResolver.find(names, classes));
            } catch (ClassNotFoundException | ConfigurationException | LinkageError e) {
                notes.accept(where + ": its objects are written in base64 only, because a class is missing: "
                        + e.getMessage());
            }
        }
        return Codecs.bytes();
    }

    /** The members of one line, in order. Null values are omitted. */
    private static final class Line {
        final LinkedHashMap<String, Object> members = new LinkedHashMap<>();

        Line(String kind, Object name) {
            members.put(kind, name);
        }

        <S> Line putAll(List<Setting<S, ?>> table, S settings) {
            for (Setting<S, ?> setting : table) {
                Object value = setting.get(settings);
                if (value instanceof DeliveryOrder order && order != DeliveryOrder.FAIR) {
                    put(JsonMembers.STRICT, order == DeliveryOrder.STRICT);
                } else if (value instanceof Number || value instanceof Boolean || value instanceof Duration) {
                    put(setting.member(), value);
                } else if (value instanceof List<?> list) {
                    put(setting.member(), list.isEmpty() ? null : list);
                } else if (value != null) { // a text, or a type that JSON lacks
                    put(setting.member(), setting.text(settings));
                }
            }
            return this;
        }

        Line put(String name, @Nullable Object value) {
            if (value != null) {
                members.put(name, value);
            }
            return this;
        }
    }
}
