package io.ngrid.node.backup.json;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.node.backup.content.ContentSink;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.command.SavedEntry;
import io.ngrid.node.command.SavedProducer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes queues and maps as JSON Lines: a header with the totals, a line with the settings of each queue or map followed by a line
 * for each element or entry, and a line for each producer. What a member
 * {@code elementBase64}, {@code keyBase64} or {@code valueBase64} holds are the stored bytes; beside it, the name without {@code
 * Base64} only shows them. Alone, that is the text of codec {@code string}.
 */
public final class JsonLinesWriter implements ContentSink {
    /** The version in the header. Version 1 had no header. */
    static final int VERSION = 2;

    static final String BASE64 = "Base64";

    /** What a longer text would show of an object is left out. */
    private static final int LONGEST_SHOWN = 1 << 20;

    private final Writer out;
    private final @Nullable ClassLoader classes;
    private final Consumer<String> notes;
    private String name = "";
    private String deadLetterQueue = "";
    private Codec<?> elements = Codecs.bytes();
    private Codec<?> keys = Codecs.bytes();
    private boolean noted;

    /**
     * @param classes where the classes of codec {@code kryo} are, or null to write only bytes of their objects
     * @param notes told what cannot be shown
     */
    public JsonLinesWriter(Writer out, @Nullable ClassLoader classes, Consumer<String> notes) {
        this.out = out;
        this.classes = classes;
        this.notes = notes;
    }

    @Override
    public void begin(long queues, long maps, long producers) {
        write(new JsonText()
                .raw("{")
                .member("export", VERSION)
                .member("queues", queues)
                .member("maps", maps)
                .member("producers", producers));
    }

    @Override
    public void queue(Queue queue) {
        name = queue.settings().name();
        deadLetterQueue = Objects.requireNonNullElse(queue.deadLetterQueue(), name + ".dlq");
        noted = false;
        elements = codec(
                "queue " + name, queue.settings().codec(), queue.settings().classes());
        JsonText line = line("queue");
        line.name("codec").string(queue.settings().codec());
        list(line, "classes", queue.settings().classes());
        if (queue.settings().capacity() < Long.MAX_VALUE) {
            line.name("capacity").raw(queue.settings().capacity());
        }
        line.name("fullPolicy").string(policy(queue.settings().fullPolicy()));
        DeliverySettings deliveries = queue.settings().deliveries();
        write(line.member("maxDeliveries", deliveries.maxDeliveries())
                .member("elementTtl", deliveries.elementTtl())
                .member("capacityBytes", deliveries.capacityBytes())
                .member("strict", deliveries.strict())
                .member("deadLetterQueue", deliveries.deadLetters())
                .member("level", queue.level())
                .member("elements", queue.elements())
                .member("deadLetters", queue.deadLetters() > 0 ? queue.deadLetters() : null));
    }

    @Override
    public void element(SavedElement element) {
        SavedElement.DeadLetter letter = element.deadLetter();
        // Scripts select lines by "queue", and must not mistake a dead letter for an element.
        JsonText line = new JsonText().raw("{").member("queue", letter == null ? name : deadLetterQueue);
        value(line, "element", elements, element.body());
        if (letter != null) {
            line.member("deadLetterOf", name)
                    .member("reason", letter.reason())
                    .member("failedAttempts", letter.attempts())
                    .member("age", Duration.ofNanos(letter.ageNanos()));
        }
        if (element.attempts() > 0) {
            line.member("attempts", element.attempts());
        }
        if (element.delayNanos() > 0) {
            line.member(element.retry() ? "retryDelay" : "delay", Duration.ofNanos(element.delayNanos()));
        }
        write(ttl(line, element.ttlNanos()).member("node", element.node()));
    }

    private static JsonText ttl(JsonText line, long nanos) {
        return nanos == RestoreAction.DEFAULT_TTL
                ? line
                : line.member("ttl", nanos == RestoreAction.NO_TTL ? "none" : Duration.ofNanos(nanos));
    }

    @Override
    public void map(Map map) {
        name = map.settings().name();
        noted = false;
        keys = codec("map " + name, map.settings().keyCodec(), map.settings().keyClasses());
        elements =
                codec("map " + name, map.settings().valueCodec(), map.settings().valueClasses());
        JsonText line = line("map");
        line.name("keyCodec").string(map.settings().keyCodec());
        list(line, "keyClasses", map.settings().keyClasses());
        line.name("valueCodec").string(map.settings().valueCodec());
        list(line, "valueClasses", map.settings().valueClasses());
        write(line.member("ttl", map.settings().ttl())
                .name("level")
                .raw(map.level())
                .name("keyLevel")
                .raw(map.keyLevel())
                .name("entries")
                .raw(map.entries()));
    }

    @Override
    public void entry(SavedEntry entry) {
        JsonText line = value(line("map"), "key", keys, entry.key());
        write(ttl(value(line, "value", elements, entry.value()), entry.ttlNanos()));
    }

    @Override
    public void producer(SavedProducer producer) {
        JsonText line =
                new JsonText().raw("{").member("producer", producer.name()).member("sequence", producer.sequence());
        if (producer.result() instanceof Result.Step step) {
            line.member("status", status(step.verdict())).member("position", step.position());
        } else {
            line.member("offeredTo", producer.target()).member("added", ((Result.Flag) producer.result()).value());
        }
        write(line.member("idle", Duration.ofNanos(producer.idleNanos())));
    }

    static String status(Result.Verdict verdict) {
        return switch (verdict) {
            case DONE -> "done";
            case CHANGED -> "changed";
            case FULL -> "full";
            case STALE -> "stale";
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

    public static String policy(FullPolicy policy) {
        return switch (policy) {
            case REJECT -> "reject";
            case DROP_OLDEST -> "drop-oldest";
        };
    }

    private JsonText line(String kind) {
        return new JsonText().raw("{").name(kind).string(name);
    }

    private static void list(JsonText line, String member, List<String> names) {
        if (!names.isEmpty()) {
            line.name(member).raw("[");
            for (int i = 0; i < names.size(); i++) {
                line.raw(i > 0 ? "," : "").string(names.get(i));
            }
            line.raw("]");
        }
    }

    private void write(JsonText line) {
        try {
            out.write(line.raw("}\n").toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private JsonText value(JsonText line, String member, Codec<?> codec, byte[] body) {
        Object object = decoded(codec, body);
        if (codec == Codecs.string() && object instanceof String text) {
            return line.name(member).string(text);
        }
        String shown = codec == Codecs.bytes() || object == body ? null : ObjectRenderer.of(object, LONGEST_SHOWN);
        if (shown != null) {
            line.name(member).raw(shown);
        }
        return line.name(member + BASE64).string(Base64.getEncoder().encodeToString(body));
    }

    /** The object of some bytes; the bytes themselves if there is none. */
    private Object decoded(Codec<?> codec, byte[] body) {
        try {
            return codec.decode(body);
        } catch (CodecException e) {
            if (!noted) { // a wrong class would say so for each element
                noted = true;
                notes.accept(name + ": bytes that its codec cannot decode are written in base64 only; the first: "
                        + e.getMessage());
            }
            return body;
        }
    }

    private Codec<?> codec(String where, String codec, List<String> names) {
        if (codec.equals(Codecs.string().name())) {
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
}
