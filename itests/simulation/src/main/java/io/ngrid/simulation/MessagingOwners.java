package io.ngrid.simulation;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Creates temporary subscriptions, and renews, closes or abandons them [Q37]. A renewal may arrive after the lease has ended. */
final class MessagingOwners {
    /** Longer than a grace period, so that some leases outlast one [Q8]. */
    static final long MAX_LEASE_NANOS = 8 * SimulatedCluster.SECOND;

    private static final int MAX_OWNED = 2;

    private final MessagingWorkload workload;
    private final SplittableRandom random;
    private final List<String> owned = new ArrayList<>();
    private int created;

    MessagingOwners(MessagingWorkload workload, SplittableRandom random) {
        this.workload = workload;
        this.random = random;
    }

    void act(SimulatedNode node) {
        int kind = random.nextInt(100);
        if (owned.isEmpty() || kind < 2) {
            while (owned.size() < MAX_OWNED) { // concurrently, as the components of a starting container do
                CatalogAction.CreateTemporary create = newQueue();
                owned.add(create.settings().name());
                workload.write(node, create);
            }
        } else if (kind < 8) {
            workload.write(node, new CatalogAction.RenewTemporary(List.copyOf(owned), anyLease()));
        } else if (kind < 10) {
            String name = owned.remove(0);
            if (kind < 9) {
                workload.write(node, new CatalogAction.DeleteQueue(name, "", true));
            }
        }
    }

    CatalogAction.CreateTemporary newQueue() {
        QueueSettings settings = MessagingWorkload.subscription(
                "temporary:owner-" + ++created, 2 + random.nextInt(6), FullPolicy.DROP_OLDEST, random.nextInt(2) * 2);
        return new CatalogAction.CreateTemporary(
                settings.with(settings.deliveries().withCapacityBytes(200L + random.nextInt(400))), anyLease());
    }

    /** One of the queues that have an owner, or null. */
    @Nullable
    String any() {
        return owned.isEmpty() ? null : owned.get(random.nextInt(owned.size()));
    }

    private long anyLease() {
        return random.nextLong(
                200 * MessagingWorkload.MILLI, random.nextBoolean() ? MAX_LEASE_NANOS / 4 : MAX_LEASE_NANOS);
    }
}
