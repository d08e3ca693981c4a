package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Expiry;
import io.ngrid.api.HeldLock;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.json.JsonCodecs;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The data that feature levels 6 to 9 add to the {@link DeliveryFixture}, and that of the codec {@code json}. It is also written twice.
 * The text of an element names its state.
 */
final class OptionsFixture {
    static final Duration DEDUP_WINDOW = Duration.ofDays(6);
    static final List<String> DEDUPLICATION_KEYS = List.of("present", "consumed", "cancelled", "atomic");

    /** A checkpoint shares a log segment of 64 MiB if a quarter of it is live. */
    private static final int SHARED_BODIES = 80;

    private static final int SHARED_BODY_BYTES = 256 << 10;

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    sealed interface Payment {}

    record Card(String number, LocalDate expires) implements Payment {}

    record Cash(BigDecimal amount) implements Payment {}

    record Account(String region, long number) {}

    record Invoice(
            UUID id,
            Account account,
            BigDecimal total,
            Instant due,
            List<String> lines,
            Map<String, Integer> counts,
            Optional<String> note,
            Wares.Colour colour,
            boolean paid) {}

    private final NGridNode node;
    private final String prefix;

    OptionsFixture(NGridNode node, String prefix) {
        this.node = node;
        this.prefix = prefix;
    }

    void write() throws InterruptedException {
        orderingKeys();
        deduplicationKeys();
        singleElements();
        expiries();
        locks();
        json();
    }

    /** Each body repeats one byte, so that the fixtures stay small. */
    static void writeSharedBodies(NGridNode node, String name) {
        DistributedQueue<byte[]> queue = node.queue(name, Codecs.bytes());
        for (int i = 1; i <= SHARED_BODIES; i++) {
            byte[] body = new byte[SHARED_BODY_BYTES];
            Arrays.fill(body, (byte) i);
            queue.add(body);
        }
        queue.remove();
    }

    private void orderingKeys() throws InterruptedException {
        DistributedQueue<String> queue = queue("-keyed");
        queue.offer("dead letter", key("dead").withHeader("trace", "of a dead letter"));
        receive(queue).reject("rejected");
        queue.offer("waiting for a retry", key("retry"));
        receive(queue).nack(DeliveryFixture.RETRY_WAIT, "failed once");
        queue.offer("blocked by a retry", key("retry"));
        queue.offer("delayed", key("delay").withDelay(DeliveryFixture.DELAY));
        queue.offer("blocked by a delay", key("delay"));
        queue.offer("first", key("Größe").withHeader("trace", "4bf92f35").withHeader("empty", ""));
        queue.offer("second", key("Größe"));
        queue.offer("without a key", OfferOptions.NONE.withHeader("line", "one\ttwo \"ü\""));
        queue.offer("third", key("Größe"));
        queue.offer("blocked and delayed", key("Größe").withDelay(DeliveryFixture.DELAY));

        DistributedQueue<String> leased = queue("-leased");
        leased.offer("in flight", key("lease"));
        leased.offer("blocked by a lease", key("lease"));
        receive(leased);
    }

    private void deduplicationKeys() {
        DistributedQueue<String> queue = node.queue(
                QueueSettings.of(prefix + "-unique", "string")
                        .with(DeliverySettings.UNSET.withDedupWindow(DEDUP_WINDOW)),
                Codecs.string());
        queue.offer("consumed", unique("consumed"));
        queue.remove();
        queue.cancel(queue.offer("cancelled", unique("cancelled")).sequence());
        queue.offer("present", unique("present"));
        queue.offer("duplicate", unique("present"));
        node.atomically(List.of(queue.offering("atomic", unique("atomic"))));
        node.atomically(List.of(queue.offering("duplicate", unique("atomic"))));
    }

    private void singleElements() throws InterruptedException {
        DistributedQueue<String> paused = queue("-paused");
        paused.add("ready");
        paused.admin().pause();

        DistributedQueue<String> queue = queue("-edited");
        long retried = queue.offer("retried", OfferOptions.NONE).sequence();
        receive(queue).reject("rejected by mistake");
        queue.admin().retry(retried);
        queue.admin().delete(queue.offer("deleted", OfferOptions.NONE).sequence());
        OfferOptions delayed = OfferOptions.NONE.withDelay(DeliveryFixture.DELAY);
        queue.admin().deliverNow(queue.offer("delivered early", delayed).sequence());
        long moved =
                queue.offer("moved", key("moved").withHeader("from", "edited")).sequence();
        queue.admin().move(moved, paused.name());
        queue.admin().pause();
        queue.admin().resume();
    }

    private void expiries() {
        DistributedMap<String, String> map = node.map(prefix + "-windows", Codecs.string(), Codecs.string());
        map.putIfAbsent("absent", "first", Expiry.after(DeliveryFixture.ENTRY_TTL));
        map.merge("merged", "a", String::concat, Expiry.keepOrAfter(DeliveryFixture.MAP_TTL));
        map.merge("merged", "b", String::concat, Expiry.keepOrAfter(DeliveryFixture.ENTRY_TTL));
        node.atomically(List.of(map.putting("permanent", "atomic", Expiry.KEEP)));
    }

    /** The held lock is never closed: its process is killed. */
    private void locks() {
        NodeAccess.of(node).raiseTokens(1_000);
        HeldLock held = node.lock(prefix + "-held", DistributedLock.MAX_LEASE)
                .tryAcquire()
                .orElseThrow();
        assertThat(node.atomically(List.of(held.holding(), queue("-edited").offering("fenced")))
                        .isDone())
                .isTrue();
        node.lock(prefix + "-released", DistributedLock.MAX_LEASE)
                .tryAcquire()
                .orElseThrow()
                .close();
    }

    private void json() {
        Account account = new Account("Süd \"1\"", 9_007_199_254_740_993L);
        Invoice invoice = new Invoice(
                new UUID(1, 2),
                account,
                new BigDecimal("19.90"),
                Instant.parse("2026-01-02T03:04:05.123456789Z"),
                List.of("b", "a"),
                Map.of("boxes", 2),
                Optional.of("fragile"),
                Wares.Colour.RED,
                true);
        node.queue(prefix + "-json", JsonCodecs.of(Invoice.class)).add(invoice);
        node.queue(
                        QueueSettings.of(prefix + "-json-subtypes", "json")
                                .withClasses(names(Payment.class, Card.class, Cash.class)),
                        JsonCodecs.of(Payment.class, Card.class, Cash.class))
                .addAll(List.of(new Card("4111", LocalDate.of(2030, 1, 31)), new Cash(new BigDecimal("0.10"))));
        jsonMap("record", Account.class, Invoice.class).put(account, invoice);
        jsonKey("string", String.class, "Größe \"7\"");
        jsonKey("long", Long.class, Long.MIN_VALUE);
        jsonKey("uuid", UUID.class, invoice.id());
        jsonKey("date", LocalDate.class, LocalDate.of(2026, 1, 2));
        jsonKey("instant", Instant.class, invoice.due());
        jsonKey("enum", Wares.Colour.class, Wares.Colour.GREEN);
    }

    private <K> void jsonKey(String name, Class<K> type, K key) {
        jsonMap(name, type, Double.class).put(key, 0.1);
    }

    private <K, V> DistributedMap<K, V> jsonMap(String name, Class<K> keys, Class<V> values) {
        return node.map(
                new MapSettings(prefix + "-json-" + name, "json", names(keys), "json", names(values)),
                JsonCodecs.of(keys),
                JsonCodecs.of(values));
    }

    private static List<String> names(Class<?>... classes) {
        return Arrays.stream(classes).map(Class::getName).toList();
    }

    private DistributedQueue<String> queue(String suffix) {
        return node.queue(prefix + suffix, Codecs.string());
    }

    static OfferOptions key(String key) {
        return OfferOptions.NONE.withOrderingKey(key);
    }

    static OfferOptions unique(String key) {
        return OfferOptions.NONE.withDeduplicationKey(key);
    }

    static Delivery<String> receive(DistributedQueue<String> queue) throws InterruptedException {
        return queue.receive(Duration.ZERO, Delivery.MAX_LEASE).orElseThrow();
    }
}
