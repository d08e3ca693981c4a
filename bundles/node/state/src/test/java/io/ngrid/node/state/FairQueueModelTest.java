package io.ngrid.node.state;

import static io.ngrid.node.state.FairGrid.MILLISECOND;
import static io.ngrid.node.state.FairGrid.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.JobId;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import io.ngrid.node.state.queue.KeyCapacity;
import io.ngrid.node.state.queue.KeyDeliveries;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.RecordedElement;
import io.ngrid.node.state.queue.Turns;
import io.ngrid.spi.settings.Settings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/** Random actions and changes of the settings keep the invariants of the keys, on a replica that has loaded a checkpoint too. */
class FairQueueModelTest {
    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void keepsTheInvariantsAndDrains(@ForAll long seed) throws IOException {
        new Run(new Random(seed), 0).check(500);
    }

    /** The keys of the filler make a conversion take several entries, between which the other actions run. */
    @Tag("slow")
    @Property(tries = 4, shrinking = ShrinkingMode.OFF)
    void keepsThemDuringLongConversions(@ForAll long seed) throws IOException {
        new Run(new Random(seed), 3_500).check(300);
    }

    private static final class Run {
        private final Random random;
        private final int filler;
        private final FairGrid fair;
        private final List<DeliveryRef> leased = new ArrayList<>();
        private GridState replica;
        private int replicated;

        Run(Random random, int filler) {
            this.random = random;
            this.filler = filler;
            QueueSettings settings = QueueSettings.of("q", "bytes");
            if (filler == 0 && random.nextInt(4) == 0) {
                settings = settings.withCapacity(25).withFullPolicy(FullPolicy.DROP_OLDEST);
            }
            fair = new FairGrid(settings.with(anySettings()));
            for (int i = 0; i < filler; i++) {
                fair.offer(
                        i % 100 == 0 ? anyKey() : "filler" + i,
                        OfferOptions.NONE.withPriority(i % 100 == 0 ? 4 : 0),
                        0);
            }
            replica = fair.grid.state;
            replicated = fair.grid.log.size();
        }

        void check(int steps) throws IOException {
            for (int step = 0; step < steps; step++) {
                act();
                compareWithReplica();
                if (!fair.queue().isConverting()) {
                    checkKeys(fair.queue());
                }
            }
            drain();
        }

        private DeliverySettings anySettings() {
            DeliverySettings settings = DeliverySettings.UNSET
                    .withMaxDeliveries(3)
                    .withElementTtl(filler == 0 && random.nextInt(4) == 0 ? Duration.ofSeconds(8) : null);
            return random.nextInt(4) == 0
                    ? settings.withStrict(random.nextInt(4) == 0)
                    : settings.withOption("order", "fair")
                            .withOption("key.in.flight.max", Integer.toString(1 + random.nextInt(4)))
                            .withOption(
                                    "key.capacity",
                                    random.nextInt(3) == 0 ? Integer.toString(1 + random.nextInt(6)) : null)
                            .withOption("key.rate", random.nextBoolean() ? null : 1 + random.nextInt(9) + "/1s");
        }

        private String anyKey() {
            return random.nextInt(6) == 0 ? FairGrid.NO_KEY : "k" + random.nextInt(1 + random.nextInt(14));
        }

        private long anyDelay() {
            return random.nextInt(4) == 0 ? (1 + random.nextInt(3_000)) * MILLISECOND : 0;
        }

        private long anyElement() {
            long found = fair.queue().elementFrom(random.nextLong(fair.queue().tail()));
            return found == Long.MAX_VALUE ? 1 : found;
        }

        private void act() {
            int kind = random.nextInt(100);
            if (kind < 38) {
                OfferOptions options =
                        random.nextInt(6) == 0 ? OfferOptions.NONE.withPriority(random.nextInt(10)) : OfferOptions.NONE;
                offer(random.nextInt(10) == 0 ? options.withTimeToLive(Duration.ofSeconds(4)) : options);
            } else if (kind < 40) {
                fair.run(new ElementAction.CancelJob("q", Envelope.digest(anyJob(anyKey()))));
            } else if (kind < 50) {
                leased.addAll(FairGrid.deliveries(fair.run(
                        new DeliveryAction.Receive("q", 1 + random.nextInt(4), (1 + random.nextInt(20)) * SECOND))));
            } else if (kind < 78 && !leased.isEmpty()) {
                actOn(leased.get(random.nextInt(leased.size())));
            } else if (kind < 86) {
                fair.grid.advance(random.nextInt(900) * MILLISECOND);
            } else if (kind < (filler == 0 ? 89 : 93)) {
                fair.set(anySettings());
            } else if (kind == 99) {
                fair.grid.apply(new Command.MarkDamaged(
                        "q", fair.queue().created(), List.of(anyElement()), random.nextInt(3) == 0));
            } else if (fair.run(anyOtherAction()) instanceof Result.Received received) {
                leased.addAll(FairGrid.deliveries(received));
            }
        }

        private JobId anyJob(String key) {
            return new JobId(key.equals(FairGrid.NO_KEY) ? null : key, "job" + random.nextInt(3));
        }

        private void offer(OfferOptions options) {
            String key = anyKey();
            long hash = Envelope.of(Envelope.wrap(new byte[0], key.equals(FairGrid.NO_KEY) ? null : key, Map.of()))
                    .orderingHash();
            long allowed = Math.max(count(hash), KeyCapacity.of(fair.queue(), hash));
            fair.offer(
                    key,
                    switch (random.nextInt(4)) {
                        case 0 -> options.replacing(anyJob(key));
                        case 1 -> options.keeping(anyJob(key));
                        default -> options;
                    },
                    anyDelay());
            assertThat(count(hash))
                    .isLessThanOrEqualTo(allowed)
                    .isEqualTo(hash == 0 ? 0 : KeyCapacity.count(fair.queue(), hash));
        }

        private long count(long key) {
            return key == 0
                    ? 0
                    : io.vavr.collection.Iterator.ofAll(fair.queue().recordsFrom(0))
                            .count(element -> element.record().orderingKey() == key);
        }

        private void actOn(DeliveryRef delivery) {
            int kind = random.nextInt(10);
            if (kind < 2) {
                leased.addAll(fair.following(delivery, 1 + random.nextInt(3)));
                return;
            }
            leased.remove(delivery);
            fair.run(
                    switch (kind) {
                        case 2, 3 -> new DeliveryAction.Nack(delivery, anyDelay(), random.nextBoolean(), "");
                        case 4 -> new DeliveryAction.Release(delivery, 1 + anyDelay());
                        case 5 -> new DeliveryAction.Reject(delivery, "");
                        default -> new DeliveryAction.Ack(delivery);
                    });
        }

        private Action anyOtherAction() {
            return switch (random.nextInt(filler == 0 && random.nextInt(8) == 0 ? 6 : 5)) {
                case 0 -> new QueueAction.Poll("q", 1 + random.nextInt(5));
                case 1 -> new DeliveryAction.Redrive("q", 1 + random.nextInt(3));
                case 2 -> new ElementAction.Delete("q", anyElement());
                case 3 -> new ElementAction.DeliverNow("q", anyElement());
                case 4 -> new DeliveryAction.ReceiveChosen("q", List.of(anyElement(), anyElement()), 9 * SECOND);
                default -> new QueueAction.Clear("q");
            };
        }

        /** The running hash covers the results, so it shows a derived part that was loaded wrongly. */
        private void compareWithReplica() throws IOException {
            for (; replicated < fair.grid.log.size(); replicated++) {
                replica = replica.apply(fair.grid.log.get(replicated)).state();
            }
            assertThat(replica.hash()).isEqualTo(fair.grid.state.hash());
            if (random.nextInt(filler == 0 ? 5 : 15) == 0) {
                replica = StateCodecTest.read(StateCodecTest.write(fair.grid.state));
                assertThat(replica.queues().equals(fair.grid.state.queues())).isTrue();
                assertThat(replica.expiry().deadlines())
                        .isEqualTo(fair.grid.state.expiry().deadlines());
            }
            assertThat(fair.grid.state.queuesMemory().bytes()
                            - fair.grid.state.declarations().memoryBytes())
                    .isEqualTo(fair.grid
                            .state
                            .queues()
                            .values()
                            .map(ReadOnlyQueue::memoryBytes)
                            .sum()
                            .longValue());
        }

        private void checkKeys(ReadOnlyQueue queue) {
            Map<Long, List<DeliveryRecord>> keys = new HashMap<>();
            queue.recordsFrom(0)
                    .forEachRemaining((RecordedElement element) -> keys.computeIfAbsent(
                                    element.record().orderingKey(), key -> new ArrayList<>())
                            .add(element.record()));
            assertThat(keys.values().stream().flatMap(List::stream).filter(DeliveryRecord::isSuperseded))
                    .allMatch(record -> record.status() == Status.IN_FLIGHT);
            keys.remove(0L);
            keys.values().forEach(records -> records.removeIf(DeliveryRecord::isDetached));
            keys.values().stream().filter(records -> !records.isEmpty()).forEach(records -> checkKey(queue, records));
            if (queue.isFair() && filler == 0) {
                checkOrder(queue);
            }
        }

        private void checkKey(ReadOnlyQueue queue, List<DeliveryRecord> records) {
            long ready = count(records, Status.READY);
            long inFlight = count(records, Status.IN_FLIGHT);
            long blocked = count(records, Status.BLOCKED);
            if (!queue.hasConcurrentKeys()) {
                assertThat(records.size() - blocked).as("%s", records).isEqualTo(Math.max(1, inFlight));
                return;
            }
            assertThat(ready).as("%s", records).isLessThan(2);
            long slots = Objects.requireNonNull(
                    Settings.KEY_IN_FLIGHT_MAX.get(queue.settings().deliveries()));
            boolean expiring = records.stream()
                    .anyMatch(record -> record.status() == Status.DELAYED && record.deadline() <= fair.grid.now());
            assertThat(blocked > 0 && ready == 0 && inFlight < slots && !expiring)
                    .as("a free slot is unused: %s", records)
                    .isFalse();
        }

        private static long count(List<DeliveryRecord> records, Status status) {
            return records.stream().filter(record -> record.status() == status).count();
        }

        /** The rotation must know exactly the ready elements, or a queue would stall or deliver a held key. */
        private void checkOrder(ReadOnlyQueue queue) {
            long now = fair.grid.state.time();
            List<Long> allowed = queue.readyFrom(0, 10_000).stream()
                    .filter(sequence -> KeyDeliveries.notBeforeElement(queue, sequence) <= now)
                    .toList();
            if (QueueTimes.firstExpired(queue, now) == Long.MAX_VALUE) {
                assertThat(new Turns().next(queue, now)).isIn(allowed.isEmpty() ? List.of(Turns.NONE) : allowed);
            }
        }

        private void drain() throws IOException {
            for (int round = 0; round < 2_000 && fair.queue().totalSize() > 0; round++) {
                long damaged = fair.queue().damagedFrom(0);
                if (damaged != Long.MAX_VALUE) {
                    fair.grid.apply(new Command.MarkDamaged("q", fair.queue().created(), List.of(damaged), false));
                }
                fair.pass(10 * SECOND);
                fair.ack(fair.receive(1_000));
            }
            fair.pass(10 * SECOND);
            compareWithReplica();
            assertThat(fair.queue().totalSize()).isZero();
            assertThat(fair.queue().memoryBytes()).as("at most one offer time").isLessThanOrEqualTo(16);
        }
    }
}
