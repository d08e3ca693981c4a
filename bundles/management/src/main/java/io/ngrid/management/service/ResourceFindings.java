package io.ngrid.management.service;

import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Severity;
import io.ngrid.spi.admin.Finding.Subject;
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

    static List<Finding> of(String node, QueueResources resources) {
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
                    .forEach(usage ->
                            found.add(resource == Resource.MEMORY ? memory(usage, resources) : disk(usage, node)));
        }
        return found;
    }

    private static Finding memory(Usage usage, QueueResources resources) {
        return warning(
                "queue-memory",
                usage,
                "memory",
                "the budget of " + Units.bytes(resources.budgetBytes()),
                "Depending on what it holds, consume or purge its elements, purge or redrive its dead letters, or shorten its dedup.window. To raise the budget, raise"
                        + " the heap or queues.memory.max, first on " + resources.budgetNode()
                        + ". When memory runs out, its offers are rejected, and then its receives.");
    }

    private static Finding disk(Usage usage, String node) {
        return warning(
                "queue-disk",
                usage,
                "the disk of " + node,
                "the space that is available to them",
                "Consume or purge its elements and dead letters, or free disk space. When the leader's space runs out, its offers are rejected.");
    }

    private static Finding warning(String code, Usage usage, String resource, String limit, String advice) {
        return new Finding(
                Severity.WARNING,
                code,
                Subject.QUEUE,
                usage.queue(),
                "Queue " + usage.queue() + " takes " + Units.bytes(usage.bytes()) + " of " + resource
                        + ", and all queues take " + (int) (100 * usage.ratio()) + " % of " + limit + ".",
                advice);
    }
}
