package io.ngrid.management.service;

import io.ngrid.spi.Units;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Severity;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.TopicSummary;
import io.ngrid.spi.view.QueueResources;
import io.ngrid.spi.view.QueueResources.Resource;
import io.ngrid.spi.view.QueueResources.Usage;
import java.util.ArrayList;
import java.util.List;

/** The findings about the memory and disk space that queues share. */
final class ResourceFindings {
    private static final double WARNING_RATIO = 0.7;

    /** Many queues of similar size must not displace all other findings. */
    private static final int MAX_QUEUES = 10;

    private ResourceFindings() {}

    static List<Finding> of(String node, QueueResources resources, List<QueueSummary> queues) {
        List<Finding> found = new ArrayList<>();
        if (!resources.problem().isEmpty()) {
            found.add(
                    new Finding(
                            Severity.WARNING,
                            "node-memory",
                            Subject.NODE,
                            node,
                            node + " has too little memory: " + resources.problem() + ".",
                            "Raise its heap or queues.memory.max, or remove data. All nodes of a cluster should have the same limit."));
        }
        for (Resource resource : Resource.values()) {
            resources.largest().stream()
                    .filter(usage -> usage.resource() == resource && usage.ratio() >= WARNING_RATIO)
                    .limit(MAX_QUEUES)
                    .forEach(usage -> found.add(
                            resource == Resource.MEMORY
                                    ? memory(usage, resources, queues)
                                    : disk(usage, node, queues)));
        }
        return found;
    }

    /** What is rejected when a queue or topic reaches its share. */
    private static String offers(Usage usage, List<QueueSummary> queues) {
        if (usage.topic()) {
            return "its publications with a deduplication key";
        }
        return queues.stream()
                .filter(queue ->
                        queue.name().equals(usage.queue()) && !queue.topic().isEmpty())
                .map(queue ->
                        "its offers and the matching publications of topic " + TopicSummary.displayName(queue.topic()))
                .findAny()
                .orElse("its offers");
    }

    private static Finding memory(Usage usage, QueueResources resources, List<QueueSummary> queues) {
        String remedy = usage.topic()
                ? "Shorten its dedup.window."
                : "Depending on what it holds, consume or purge its elements, purge or redrive its dead letters, or shorten its dedup.window.";
        return warning(
                "queue-memory",
                usage,
                queues,
                "memory",
                "the budget of " + Units.bytes(resources.budgetBytes()),
                remedy + " To raise the budget, raise"
                        + " the heap or queues.memory.max, first on " + resources.budgetNode()
                        + ". When memory runs out, " + offers(usage, queues) + " are rejected"
                        + (usage.topic() ? "." : ", and then its receives."));
    }

    private static Finding disk(Usage usage, String node, List<QueueSummary> queues) {
        return warning(
                "queue-disk",
                usage,
                queues,
                "the disk of " + node,
                "the space that is available to them",
                "Consume or purge its elements and dead letters, or free disk space. When the leader's space runs out, "
                        + offers(usage, queues) + " are rejected.");
    }

    private static String subject(Usage usage, List<QueueSummary> queues) {
        if (usage.topic()) {
            return "Topic " + TopicSummary.displayName(usage.queue());
        }
        return "Queue "
                + queues.stream()
                        .filter(queue -> queue.name().equals(usage.queue()))
                        .map(QueueSummary::displayName)
                        .findAny()
                        .orElse(usage.queue());
    }

    private static Finding warning(
            String code, Usage usage, List<QueueSummary> queues, String resource, String limit, String advice) {
        return new Finding(
                Severity.WARNING,
                code,
                usage.topic() ? Subject.TOPIC : Subject.QUEUE,
                usage.queue(),
                subject(usage, queues) + " takes " + Units.bytes(usage.bytes()) + " of " + resource
                        + ", and all queues take " + (int) (100 * usage.ratio()) + " % of " + limit + ".",
                advice);
    }
}
