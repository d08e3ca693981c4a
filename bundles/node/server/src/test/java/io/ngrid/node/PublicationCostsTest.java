package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Durability;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.testkit.TestCluster;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A publication costs the caller, the leader and the replicas only as much as the subscriptions that it matches [Q36]. */
class PublicationCostsTest {
    private static final int PUBLICATIONS = 500;

    @Test
    @Tag("slow")
    void oneMatchAmongAThousandFiltersAllocatesLessThanThreeTimesAsMuchAsAlone(@TempDir Path directory) {
        try (TestCluster cluster = new TestCluster(directory, 3, NGridNodes::start)
                .with(config -> config.durability(Durability.OS))
                .start()
                .awaitReady()) {
            long alone = bytesPerPublication(cluster, 1);
            long amongMany = bytesPerPublication(cluster, DistributedTopic.MAX_SUBSCRIPTIONS);

            assertThat(amongMany).isLessThan(3 * alone);
        }
    }

    private static long bytesPerPublication(TestCluster cluster, int tenants) {
        NGridNode node = cluster.node(1);
        DistributedTopic<String> topic = node.topic("orders" + tenants, Codecs.string());
        var first = topic.subscribe("s0", HeaderFilter.parse("kind=order, tenant=0"));
        for (int i = 1; i < tenants; i++) {
            var _ = topic.subscribe("s" + i, HeaderFilter.parse("kind=order, tenant=" + i));
        }
        OfferOptions options = OfferOptions.NONE.withHeader("kind", "order").withHeader("tenant", "0");
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 3; round++) { // the first loads classes, and a checkpoint may fall into any
            Map<Long, Long> before = allocated(cluster);
            for (int i = 0; i < PUBLICATIONS; i++) {
                topic.publish("order", options);
            }
            long bytes = allocated(cluster).entrySet().stream()
                    .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
                    .sum();
            least = Math.min(least, bytes / PUBLICATIONS);
        }
        assertThat(first.size()).isEqualTo(3 * PUBLICATIONS);
        return least;
    }

    /** By the ID of the thread. The periodic reports visit all queues, so only the threads that handle a publication count. */
    private static Map<Long, Long> allocated(TestCluster cluster) {
        for (int number = 1; number <= 3; number++) {
            cluster.node(number).catchUp();
        }
        ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Map<Long, Long> bytes = new HashMap<>();
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.equals(Thread.currentThread())
                    || thread.getName().matches("ngrid-.*-(loop|apply|completion).*")) {
                bytes.put(thread.threadId(), bean.getThreadAllocatedBytes(thread.threadId()));
            }
        }
        assertThat(bytes).hasSizeGreaterThan(9);
        return bytes;
    }
}
