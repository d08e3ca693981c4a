package io.ngrid.management.findings;

import io.ngrid.spi.Units;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.admin.TopicSummary;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeStatus.QueueView;
import io.ngrid.spi.view.QueueResources;
import io.ngrid.spi.view.QueueResources.Resource;
import io.ngrid.spi.view.QueueResources.Usage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The findings about the memory and disk space that queues share. */
final class ResourceFindings {
    private static final double WARNING_RATIO = 0.7;

    /** Many queues of similar size must not displace all other findings. */
    private static final int MAX_QUEUES = 10;

    private ResourceFindings() {}

    /** All nodes have the same budget, and the same queues in it. */
    static List<Finding> ofMemory(NodeStatus status) {
        QueueResources resources = status.applied().queueResources();
        return largest(status, Resource.MEMORY)
                .map(usage -> {
                    String remedy = usage.topic()
                            ? "Shorten its dedup.window."
                            : "Depending on what it holds, consume or purge its elements, purge or redrive its dead letters, or shorten its dedup.window.";
                    String rejected =
                            offers(usage, status) + " are rejected" + (usage.topic() ? "" : ", and then its receives");
                    return Finding.of(
                            FindingType.QUEUE_MEMORY,
                            usage.topic() ? Subject.TOPIC : Subject.QUEUE,
                            usage.queue(),
                            summary(usage, status, "memory", "the budget of " + Units.bytes(resources.budgetBytes())),
                            Map.of("remedy", remedy, "node", resources.budgetNode(), "rejected", rejected));
                })
                .toList();
    }

    /** Each node has its own disk. */
    static List<NodeCondition> ofDisk(NodeStatus status) {
        return largest(status, Resource.DISK)
                .map(usage -> NodeCondition.of(
                                FindingType.QUEUE_DISK,
                                usage.topic() ? "topic" : "queue",
                                usage.queue(),
                                summary(usage, status, "the disk", "the space that is available to them"))
                        .withAdvice(FindingType.QUEUE_DISK.advice(Map.of("rejected", offers(usage, status)))))
                .toList();
    }

    private static Stream<Usage> largest(NodeStatus status, Resource resource) {
        return status.applied().queueResources().largest().stream()
                .filter(usage -> usage.resource() == resource && usage.ratio() >= WARNING_RATIO)
                .limit(MAX_QUEUES);
    }

    /** What is rejected when a queue or topic reaches its share. */
    private static String offers(Usage usage, NodeStatus status) {
        if (usage.topic()) {
            return "its publications with a deduplication key";
        }
        return queue(usage, status)
                .map(queue -> queue.settings().topic())
                .filter(topic -> !topic.isEmpty())
                .map(topic -> "its offers and the matching publications of topic " + TopicSummary.displayName(topic))
                .orElse("its offers");
    }

    private static String summary(Usage usage, NodeStatus status, String resource, String limit) {
        String subject = usage.topic()
                ? "Topic " + TopicSummary.displayName(usage.queue())
                : "Queue " + queue(usage, status).map(QueueView::displayName).orElse(usage.queue());
        return subject + " takes " + Units.bytes(usage.bytes()) + " of " + resource + ", and all queues take "
                + (int) (100 * usage.ratio()) + " % of " + limit + ".";
    }

    private static Optional<QueueView> queue(Usage usage, NodeStatus status) {
        return status.queues().stream()
                .filter(queue -> queue.name().equals(usage.queue()))
                .findAny();
    }
}
