package io.ngrid.management.findings;

import io.ngrid.management.status.RemoteConsumers;
import io.ngrid.spi.Digests;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.admin.KeyWaits;
import io.ngrid.spi.admin.TopicSummary;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.settings.DeliveryRate;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeStatus.Blocker;
import io.ngrid.spi.view.NodeStatus.DeliveryView;
import io.ngrid.spi.view.NodeStatus.QueueView;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the most specific reason why a queue does not deliver or complete its elements. Not thread-safe. */
final class StuckQueues {
    /** With the default backoff, this many attempts take about two minutes. */
    static final int FAILURES = 8;

    private static final int MAX_HOLDERS = 10;
    private static final long NO_CONSUMER_MILLIS = 30_000;

    /** The name that the AMQP server derives from a client's ID and link name. */
    private static final Pattern CLIENT_SUBSCRIPTION = Pattern.compile(".*-[0-9a-f]{" + Digests.SHORT_LENGTH + "}");

    private static final String LEFT_BEHIND =
            " A client that changes its ID or link name, such as RabbitMQ's shovel, leaves such a subscription behind at each"
                    + " restart, because NGrid ignores the expiry policy of a durable source. For such a client, create a subscription with ngrid:topic-subscribe,"
                    + " and give its queue as the source address.";

    private final long stuckMillis;
    private Map<String, QueueProgress> progress = Map.of();
    private Map<String, LingeringElements> lingering = Map.of();
    private Map<String, List<ConsumerReport>> consumers = Map.of();
    private long now;

    StuckQueues(Thresholds thresholds) {
        stuckMillis = thresholds.stuckMillis();
    }

    void observe(NodeStatus status, List<ConsumerReport> reports, Map<String, KeyWaits> keyWaits) {
        now = status.activity().uptimeMillis();
        consumers = reports.stream().collect(Collectors.groupingBy(ConsumerReport::queue));
        if (status.leader()
                == null) { // an election must not restart the measurement, or a series would hide all queues
            return;
        }
        Map<String, QueueProgress> next = new HashMap<>();
        Map<String, LingeringElements> followed = new HashMap<>();
        for (QueueView queue : status.queues()) {
            KeyWaits waits = keyWaits.getOrDefault(queue.name(), KeyWaits.NONE);
            QueueProgress current =
                    QueueProgress.next(progress.get(queue.name()), queue, consumersOf(queue), waits, now);
            if (current != null) {
                next.put(queue.name(), current);
            }
            Blocker oldest = queue.deliveries().oldest();
            if (oldest != null && !queue.paused()) {
                LingeringElements elements =
                        Objects.requireNonNullElseGet(lingering.get(queue.name()), () -> new LingeringElements(now));
                elements.observe(queue.deliveries(), oldest, RemoteConsumers.areSelective(consumersOf(queue)), now);
                followed.put(queue.name(), elements);
            }
        }
        progress = next;
        lingering = followed;
    }

    private List<ConsumerReport> consumersOf(QueueView queue) {
        return consumers.getOrDefault(queue.name(), List.of());
    }

    /** One finding for a queue, however many of its handlers hang. */
    Optional<Finding> hung(QueueView queue) {
        List<ConsumerReport> hung = consumersOf(queue).stream()
                .filter(consumer -> consumer.longestSequence() >= 0 && consumer.longestMillis() >= stuckMillis)
                .toList();
        return hung.stream()
                .max(Comparator.comparingLong(ConsumerReport::longestMillis))
                .map(consumer -> consumer.remote() > 0
                        ? hungClient(queue, consumer)
                        : hungHandler(queue, consumer, hung.size()));
    }

    private static Finding hungHandler(QueueView queue, ConsumerReport consumer, int affected) {
        return warning(
                FindingType.HANDLER_HUNG,
                queue,
                consumer.longestSequence(),
                "has a handler that has not finished element " + consumer.longestSequence() + " for "
                        + Units.rounded(consumer.longestMillis()) + ", in "
                        + place(consumer)
                        + (affected == 1 ? "." : "; " + affected + " of its consumers are affected."),
                Map.of("node", consumer.node()));
    }

    private static String place(ConsumerReport consumer) {
        return (consumer.bundle().isEmpty() ? "plain Java" : consumer.bundle()) + " on " + consumer.node();
    }

    /** The report covers all clients of a gateway, and does not tell which one holds the element, or whether that one is handling it. */
    private static Finding hungClient(QueueView queue, ConsumerReport clients) {
        long sequence = clients.longestSequence();
        return warning(
                        FindingType.HANDLER_HUNG,
                        queue,
                        sequence,
                        "has a client that has not acknowledged element " + sequence + " for "
                                + Units.rounded(clients.longestMillis()) + ", on " + clients.node() + " ("
                                + clients.bundle()
                                + ").")
                .withAdvice("Run ngrid:element-get " + queue.name() + " " + sequence
                        + " to see its connection. The client may be"
                        + " blocked, may not acknowledge or commit, or may have prefetched the element. To redeliver its"
                        + " elements, run ngrid:connection-close.");
    }

    /**
     * The reason other than a hung handler.
     *
     * @param explained whether another finding explains a lack of progress
     * @param consumersKnown whether all connected nodes report their consumers
     */
    Optional<Finding> cause(QueueView queue, boolean explained, boolean consumersKnown) {
        QueueProgress observed = progress.get(queue.name());
        if (observed == null) {
            return consumersKnown ? noConsumer(queue) : Optional.empty();
        }
        if (isAtInFlightLimit(queue)
                && now - observed.idleSince() >= stuckMillis
                && queue.deliveries().redelivered() == observed.redelivered()) {
            return Optional.of(stalledAtLimit(queue, now - observed.idleSince()));
        }
        long thresholdMillis = stuckMillis + grantIntervalMillis(queue);
        LingeringElements elements = lingering.get(queue.name());
        long unselected = elements == null ? -1 : elements.unselected(thresholdMillis);
        if (unselected >= 0 && RemoteConsumers.areSelective(consumersOf(queue))) {
            return Optional.of(notSelected(queue, unselected));
        }
        if (elements != null
                && !Settings.DELIVERY_RATE.isSet(queue.settings())
                && elements.discardsUnselected(stuckMillis)) {
            return Optional.of(warning(
                            FindingType.NOT_SELECTED,
                            queue,
                            -1,
                            "has only clients with selectors, and its messages keep expiring or being dropped although these clients are idle.")
                    .withAdvice("Compare ngrid:element-list " + queue.name()
                            + " with the selectors in ngrid:connection-info."
                            + " Start a consumer for the other messages, or stop sending them."));
        }
        Blocker blocker = queue.deliveries().blocker();
        if (blocker != null
                && (QueueProgress.failures(blocker) >= FAILURES
                        || (observed.blocker() == blocker.sequence()
                                && now - observed.blockerSince() >= thresholdMillis))) {
            return Optional.of(keyBlocked(queue, blocker));
        }
        Blocker oldest = queue.deliveries().oldest();
        int failures = oldest == null ? 0 : QueueProgress.failures(oldest);
        long idleMillis = now - observed.idleSince();
        boolean idle = idleMillis >= thresholdMillis && !explained;
        if (oldest != null && (failures >= FAILURES || (idle && failures > 0))) {
            return Optional.of(warning(
                    FindingType.RETRYING,
                    queue,
                    oldest.sequence(),
                    "is retrying its oldest element, " + oldest.sequence() + ", after "
                            + Units.count(failures, "failed attempt")
                            + (idle ? ", and " + completedNothing(queue, idleMillis) : "") + "."));
        }
        if (oldest != null && elements != null && elements.keepsReturning(thresholdMillis)) {
            return Optional.of(returning(queue, oldest));
        }
        if (!idle) {
            return Optional.empty();
        }
        return Optional.of(
                observed.isRetrying(queue, consumersOf(queue))
                        ? warning(
                                        FindingType.RETRYING,
                                        queue,
                                        -1,
                                        completedNothing(queue, idleMillis)
                                                + ", because its consumers return every delivery.")
                                .withAdvice(
                                        "Check the logs of their nodes. A worker also returns an element when NGrid refuses its calls,"
                                                + " for example because another queue is full.")
                        : stalled(queue, idleMillis));
    }

    /** Waiting for the next grant of the queue's rate is not a problem. {@link QueueProgress} accounts for the rates of keys. */
    private static long grantIntervalMillis(QueueView queue) {
        DeliveryRate rate = Settings.DELIVERY_RATE.get(queue.settings());
        return rate == null ? 0 : rate.intervalNanos(0) / 1_000_000;
    }

    private Optional<Finding> noConsumer(QueueView queue) {
        long oldestMillis = queue.deliveries().oldestMillis();
        if (queue.size() == 0
                || !consumersOf(queue).isEmpty()
                || queue.takenPerSecond() > 0
                || oldestMillis < Math.min(NO_CONSUMER_MILLIS, stuckMillis)) {
            return Optional.empty();
        }
        String topic = queue.settings().topic();
        String note = (topic == null || topic.isEmpty()
                        ? ""
                        : " Until then, it keeps every matching publication of topic " + TopicSummary.displayName(topic)
                                + ".")
                + (topic != null && CLIENT_SUBSCRIPTION.matcher(queue.name()).matches() ? LEFT_BEHIND : "");
        return Optional.of(warning(
                FindingType.NO_CONSUMER,
                queue,
                -1,
                "has no consumer and " + Units.count(queue.size(), "ready element") + "; the oldest was offered "
                        + Units.rounded(oldestMillis) + " ago.",
                Map.of("note", note)));
    }

    private static Finding notSelected(QueueView queue, long sequence) {
        Blocker blocker = queue.deliveries().blocker();
        String effect = "";
        if (Boolean.TRUE.equals(queue.settings().strict())) {
            effect = " The queue is strict, so it blocks all later ones.";
        } else if (blocker != null && blocker.sequence() == sequence) {
            effect = " It blocks the later messages of its group.";
        }
        return warning(
                FindingType.NOT_SELECTED,
                queue,
                sequence,
                "has only clients with selectors, and none of them takes element " + sequence + "." + effect);
    }

    private static Finding returning(QueueView queue, Blocker oldest) {
        return warning(
                        FindingType.RETRYING,
                        queue,
                        oldest.sequence(),
                        "keeps delivering its oldest element, " + oldest.sequence() + ", which has been due for "
                                + Units.rounded(oldest.ageMillis())
                                + ". It returns without a failed attempt, so it never becomes a dead letter.")
                .withAdvice(
                        "Its consumers release it, close before they handle it, or commit to a full queue. Check their logs, or move or delete the element.");
    }

    private static Finding keyBlocked(QueueView queue, Blocker blocker) {
        int failures = QueueProgress.failures(blocker);
        return warning(
                FindingType.KEY_BLOCKED,
                queue,
                blocker.sequence(),
                "has " + Units.count(queue.deliveries().blocked(), "blocked element") + "; element "
                        + blocker.sequence() + " blocks its ordering key "
                        + (failures > 0
                                ? "after " + Units.count(failures, "failed attempt") + "."
                                : "because its consumers keep releasing it."));
    }

    private static Finding stalled(QueueView queue, long idleMillis) {
        DeliveryView deliveries = queue.deliveries();
        Finding finding = warning(FindingType.STALLED, queue, -1, completedNothing(queue, idleMillis) + ".");
        return deliveries.inFlight() == 0
                ? finding
                : finding.withAdvice("Check the log of "
                        + (deliveries.oldestHolder().isEmpty() ? "the node" : deliveries.oldestHolder() + ",")
                        + " which holds its oldest in-flight element. If the consumer is gone, its elements return"
                        + " when their leases expire.");
    }

    private static boolean isAtInFlightLimit(QueueView queue) {
        Long max = Settings.IN_FLIGHT_MAX.get(queue.settings());
        return max != null && queue.deliveries().inFlight() >= max && queue.size() > 0;
    }

    private Finding stalledAtLimit(QueueView queue, long idleMillis) {
        List<String> holders = consumersOf(queue).stream()
                .filter(consumer -> consumer.held() > 0)
                .map(consumer -> place(consumer) + " (" + consumer.held() + ")")
                .sorted()
                .toList();
        String named = holders.isEmpty()
                ? queue.deliveries().oldestHolder()
                : String.join(", ", holders.subList(0, Math.min(holders.size(), MAX_HOLDERS)));
        return warning(
                        FindingType.STALLED,
                        queue,
                        -1,
                        completedNothing(queue, idleMillis) + ", and has reached " + Settings.IN_FLIGHT_MAX.key()
                                + " with "
                                + Units.count(queue.deliveries().inFlight(), "element") + " in flight."
                                + (named.isEmpty()
                                        ? ""
                                        : " Holders: " + named
                                                + (holders.size() > MAX_HOLDERS ? ", and others." : ".")))
                .withAdvice(
                        "Run ngrid:element-list --state in-flight " + queue.name()
                                + ", and check the logs of the holders' nodes."
                                + " A transaction must commit before it waits for more elements. If a holder is gone, its elements return when their leases expire.");
    }

    private static String completedNothing(QueueView queue, long idleMillis) {
        DeliveryView deliveries = queue.deliveries();
        long elements = queue.size() + deliveries.inFlight() + deliveries.delayed();
        return (elements == 1
                        ? "has not completed its only element"
                        : "has completed none of its " + Units.count(elements, "element"))
                + " for " + Units.rounded(idleMillis);
    }

    private static Finding warning(FindingType type, QueueView queue, long sequence, String predicate) {
        return warning(type, queue, sequence, predicate, Map.of("sequence", String.valueOf(sequence)));
    }

    private static Finding warning(
            FindingType type, QueueView queue, long sequence, String predicate, Map<String, String> values) {
        return Finding.of(type, Subject.QUEUE, queue.name(), "Queue " + queue.displayName() + " " + predicate, values)
                .withSequence(sequence);
    }
}
