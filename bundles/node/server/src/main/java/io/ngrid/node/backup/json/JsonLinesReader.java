package io.ngrid.node.backup.json;

import io.ngrid.api.CodecException;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.JobId;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.NodeId;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OperationId;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.backup.content.ContentSink;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.DeclarationRecord;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.command.SavedEntry;
import io.ngrid.node.command.SavedKey;
import io.ngrid.node.command.SavedProducer;
import io.ngrid.spi.UserText;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.Value;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the format that {@link JsonLinesWriter} writes. Errors name the file and the line. */
public final class JsonLinesReader {
    /** Enough for an element of 8 MiB in which every character is escaped. */
    private static final int MAX_LINE_LENGTH = 64 << 20;

    private final ContentSink sink;
    private long lines;
    private boolean empty = true;

    /** Whether the current line ends with a line break, which only the last one can lack. */
    private boolean terminated;

    /** The current queue or map, as in {@code queue orders}. */
    private @Nullable String section;

    private String keyCodec = "";
    private String codec = "";
    private final Count queues = new Count("queues");
    private final Count topics = new Count("topics");
    private final Count maps = new Count("maps");
    private final Count producers = new Count("producers");
    private final Count items = new Count("lines");
    private final Count deadLetters = new Count("dead letters");
    private final Count dedupKeys = new Count("deduplication keys");

    private JsonLinesReader(ContentSink sink) {
        this.sink = sink;
    }

    /**
     * Reads a file.
     *
     * @throws IllegalArgumentException if it is invalid; the lines before the error have been passed on
     */
    public static void readInto(Path file, ContentSink sink) {
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException(file
                    + (Files.exists(file)
                            ? " is not a file; load a backup directory with ngrid:restore"
                            : " does not exist"));
        }
        JsonLinesReader reader = new JsonLinesReader(sink);
        try (InputStream in = Files.newInputStream(file)) {
            reader.read(new BufferedReader(UserText.reader(in)));
        } catch (IllegalArgumentException | ConfigurationException | CodecException e) {
            throw new IllegalArgumentException(file + ", line " + Math.max(1, reader.lines) + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private void read(BufferedReader in) throws IOException {
        for (String line = next(in); line != null; line = next(in)) {
            if (!line.isBlank()) {
                empty = false;
                line(parse(line));
            }
        }
        if (empty) {
            throw new IllegalArgumentException("the file is empty. Check that the export and the copy succeeded");
        }
        endExport();
        sink.end();
    }

    private @Nullable String next(BufferedReader in) throws IOException {
        StringBuilder line = new StringBuilder();
        int c = in.read();
        if (c < 0) {
            return null;
        }
        lines++;
        for (; c >= 0 && c != '\n'; c = in.read()) {
            if (line.length() == MAX_LINE_LENGTH) {
                throw new IllegalArgumentException("the line is longer than " + MAX_LINE_LENGTH + " characters");
            }
            line.append((char) c);
        }
        terminated = c == '\n';
        return UserText.checked(line.toString());
    }

    private JsonMembers parse(String line) {
        try {
            return new JsonMembers(line);
        } catch (JsonReader.UnexpectedEndException e) {
            String hint = terminated ? "Each object must end on the line where it begins" : "The file is cut short";
            throw new IllegalArgumentException(e.getMessage() + ". " + hint, e);
        }
    }

    private void line(JsonMembers line) {
        if (line.contains("map")) {
            if (line.contains("keyCodec") || line.contains("valueCodec")) {
                map(line);
            } else {
                entry(line);
            }
        } else if (line.contains("codec")) {
            if (isOfTopic(line)) {
                topic(line);
            } else {
                queue(line);
            }
        } else if (line.contains("dedupDigest")) {
            key(line);
        } else if (line.contains("lastToken")) {
            sink.lastToken(line.atMost("lastToken", LockAction.MAX_TOKEN_FLOOR));
        } else if (line.contains("queue")) {
            element(line);
        } else if (line.contains("producer")) {
            producer(line);
        } else if (line.contains("export")) {
            header(line);
        } else if (line.contains("topic")) {
            throw new IllegalArgumentException(
                    "a line of a topic needs the member codec or dedupDigest. Elements belong to the queues of its subscriptions");
        } else {
            throw new IllegalArgumentException("a line needs one of the members queue, map, producer and export");
        }
        line.rejectUnknown();
    }

    private void header(JsonMembers line) {
        endExport(); // exports may be concatenated
        if (line.number("export") > JsonLinesWriter.VERSION) {
            throw new IllegalArgumentException(
                    "export format " + line.number("export") + " requires a newer version of NGrid");
        }
        for (Count total : List.of(queues, maps, producers)) {
            total.expect("the export", line.number(total.unit));
        }
        topics.expect("the export", line.number(topics.unit, 0));
    }

    /** The settings of a subscription have both members. */
    private static boolean isOfTopic(JsonMembers line) {
        return line.contains("topic") && !line.contains("queue");
    }

    private void topic(JsonMembers line) {
        endSection();
        topics.add();
        String name = line.text("topic");
        section = "topic " + name;
        QueueSettings settings =
                line.settings(Settings.QUEUE.defaults(Names.ofTopic(name)), JsonLinesWriter.TOPIC_MEMBERS);
        dedupKeys.expect(section, line.number("dedupKeys", ContentSink.UNKNOWN));
        sink.queue(new ContentSink.Queue(
                settings, line.integer("level", 0), 0, 0, null, false, dedupKeys.expected, null, declarations(line)));
    }

    private void queue(JsonMembers line) {
        endSection();
        queues.add();
        codec = line.text("codec");
        QueueSettings settings = line.settings(Settings.QUEUE);
        section = "queue " + settings.name();
        items.expect(section, line.number("elements", ContentSink.UNKNOWN));
        deadLetters.expect(section, line.number("deadLetters", ContentSink.UNKNOWN));
        dedupKeys.expect(section, line.number("dedupKeys", ContentSink.UNKNOWN));
        sink.queue(new ContentSink.Queue(
                settings,
                line.integer("level", 0),
                items.expected,
                deadLetters.expected,
                null,
                line.has("paused") && line.bool("paused"),
                dedupKeys.expected,
                settings.deliveries().topic() != null && line.has("provenance") ? provenance(line) : null,
                declarations(line)));
    }

    private static DeclarationRecord declarations(JsonMembers line) {
        if (!line.has("declarations")) {
            return DeclarationRecord.EMPTY;
        }
        try {
            ByteReader in = new ByteReader(Base64.getDecoder().decode(line.text("declarations")));
            DeclarationRecord record = DeclarationRecord.read(in);
            in.end();
            return record;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the member declarations is damaged: restore it, or remove it", e);
        }
    }

    private static Provenance provenance(JsonMembers line) {
        return new Provenance(
                line.choice("provenance", Provenance.Kind.values(), Value::word),
                line.has("creator") ? line.text("creator") : "",
                line.has("clientId") ? line.text("clientId") : "",
                line.has("subscriptionName") ? line.text("subscriptionName") : "");
    }

    private void element(JsonMembers line) {
        String queue = line.text("queue");
        SavedElement.DeadLetter letter = null;
        if (line.has("deadLetterOf")) {
            queue = line.text("deadLetterOf");
            letter = new SavedElement.DeadLetter(
                    line.text("reason"),
                    line.integer("failedAttempts", 0),
                    line.nanos("age", RestoreAction.MAX_NANOS),
                    line.has("stackTrace") ? line.text("stackTrace") : "");
        }
        requireSection("queue " + queue);
        (letter == null ? items : deadLetters).add();
        boolean retry = line.has("retryDelay");
        sink.element(new SavedElement(
                body(line),
                line.integer("attempts", 0),
                line.nanos(retry ? "retryDelay" : "delay", DeliveryAction.MAX_DELAY_NANOS),
                retry,
                letter == null ? line.ttl(RestoreAction.MAX_NANOS) : RestoreAction.DEFAULT_TTL,
                line.has("node") ? new NodeId(line.text("node")).value() : null,
                letter,
                line.has("lastError") ? line.text("lastError") : ""));
    }

    private void key(JsonMembers line) {
        requireSection(isOfTopic(line) ? "topic " + line.text("topic") : "queue " + line.text("queue"));
        dedupKeys.add();
        sink.key(new SavedKey(line.uuid("dedupDigest"), line.nanos("age", RestoreAction.MAX_NANOS)));
    }

    private byte[] body(JsonMembers line) {
        OfferOptions options = line.has("orderingKey")
                ? OfferOptions.NONE.withOrderingKey(line.text("orderingKey"))
                : OfferOptions.NONE;
        if (line.has("jobId")) {
            options = options.keeping(new JobId(options.orderingKey().orElse(null), line.text("jobId")));
        }
        if (line.has("attachment")) { // a body does not record which of its headers describe the attachment
            options =
                    options.withAttachment(Base64.getDecoder().decode(line.text("attachment")), line.texts("headers"));
        } else {
            for (Map.Entry<String, String> header : line.texts("headers").entrySet()) {
                options = options.withHeader(header.getKey(), header.getValue());
            }
        }
        if (line.has("priority")) {
            options = options.withPriority((int) line.atMost("priority", OfferOptions.MAX_PRIORITY));
        }
        if (line.has("timeToLive")) {
            options = options.withTimeToLive(Duration.ofNanos(line.nanos("timeToLive", RestoreAction.MAX_NANOS)));
        }
        return Envelope.wrap(line.bytes("element", codec), options);
    }

    private void map(JsonMembers line) {
        endSection();
        maps.add();
        keyCodec = line.text("keyCodec");
        codec = line.text("valueCodec");
        MapSettings settings = line.settings(Settings.MAP);
        section = "map " + settings.name();
        items.expect(section, line.number("entries", ContentSink.UNKNOWN));
        int level = line.integer("level", 0);
        sink.map(new ContentSink.Map(
                settings, level, line.integer("keyLevel", level), items.expected, declarations(line)));
    }

    private void entry(JsonMembers line) {
        requireSection("map " + line.text("map"));
        items.add();
        sink.entry(new SavedEntry(
                line.bytes("key", keyCodec), line.bytes("value", codec), line.ttl(DeliveryAction.MAX_DELAY_NANOS)));
    }

    private void producer(JsonMembers line) {
        producers.add();
        OperationId id = new OperationId(line.text("producer"), line.number("sequence"));
        String target = "";
        Result result;
        if (line.has("status")) {
            result = new Result.Step(
                    line.choice("status", Result.Verdict.values(), JsonLinesWriter::status),
                    line.integer("position", 0));
        } else {
            target = line.text("offeredTo");
            Names.checkQueue(target);
            result = new Result.Flag(line.bool("added"));
        }
        sink.producer(new SavedProducer(
                id.producer(), id.sequence(), target, result, line.nanos("idle", RestoreAction.MAX_NANOS)));
    }

    private void requireSection(String expected) {
        if (!expected.equals(section)) {
            throw new IllegalArgumentException(
                    "a line with the codec of " + Printable.value(expected) + " must precede its content");
        }
    }

    private void endSection() {
        items.end();
        deadLetters.end();
        dedupKeys.end();
        section = null;
    }

    private void endExport() {
        endSection();
        queues.end();
        topics.end();
        maps.end();
        producers.end();
    }

    /** Compares a count that the file declares with its content. */
    private final class Count {
        final String unit;
        long expected = ContentSink.UNKNOWN;
        private String owner = "";
        private long declaredAt;
        private long seen;

        Count(String unit) {
            this.unit = unit;
        }

        void expect(String of, long count) {
            owner = of;
            expected = count;
            declaredAt = lines;
            seen = 0;
        }

        void add() {
            if (seen++ == expected) {
                throw new IllegalArgumentException(owner + " has more " + unit + " than the " + expected + " that line "
                        + declaredAt + " declares");
            }
        }

        void end() {
            if (seen < expected) {
                throw new IllegalArgumentException(owner + " ends here with " + seen + " of " + expected + " " + unit
                        + ": the file is cut short. To import the incomplete data, correct the number in line "
                        + declaredAt);
            }
        }
    }
}
