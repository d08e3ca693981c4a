package io.ngrid.management.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.ElementState;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.management.CauseInfo;
import io.ngrid.management.ElementInfo;
import io.ngrid.management.KeyPageInfo;
import io.ngrid.management.MapMXBean;
import io.ngrid.management.QueueMXBean;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches, blocked elements and pages of keys through MXBean proxies, on a real node. */
class SearchBeansTest {
    private static NGridNode node;
    private static ManagementService service;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = NGridNodes.start(Timeouts.config()
                .port(Ports.free(1)[0])
                .durability(Durability.OS)
                .dataDirectory(directory)
                .build());
        await().atMost(Timeouts.HANG).until(node::canServe);
        service = new ManagementService((NodeAdmin) node);
    }

    @AfterAll
    static void stop() {
        service.close();
        node.close();
    }

    private static <T> T proxy(T bean, Class<T> type) throws JMException {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        ObjectName name = new ObjectName("test:type=Bean");
        server.registerMBean(bean, name);
        return JMX.newMXBeanProxy(server, name, type);
    }

    private static QueueMXBean queue(String name) throws JMException {
        node.createQueue(QueueSettings.of(name, "string"));
        return proxy(new QueueBean(service, new Readings(service.monitoring()), name), QueueMXBean.class);
    }

    @Test
    void aDeadLetterShowsItsStackTraceAsPrintableLines(@TempDir Path directory) throws Exception {
        String lines = """
                {"queue":"traced","codec":"string"}
                {"queue":"traced.dlq","deadLetterOf":"traced","element":"a","reason":"why","stackTrace":"Error\\n at \\u001b[2J"}
                {"queue":"traced.dlq","deadLetterOf":"traced","element":"b","reason":"why"}
                """;
        ((NodeAdmin) node).importLines(Files.writeString(directory.resolve("import"), lines), false, line -> {});
        QueueMXBean bean = queue("traced");
        long first = node.queue("traced", Codecs.string())
                .admin()
                .list(ElementState.DEAD, 0, 1)
                .elements()
                .getFirst()
                .sequence();
        assertThat(bean.showElement(first)).endsWith("\na\n\nstack trace:\nError\n at \\u001b[2J");
        assertThat(bean.showElement(first + 1)).endsWith("\nb");
    }

    private static String completed(QueueMXBean queue, String search) {
        await().pollDelay(Duration.ZERO)
                .atMost(Timeouts.HANG)
                .until(() -> queue.readSearch(search, 5_000).phase().equals("SEARCHED"));
        return search;
    }

    @Test
    void retriesTheDeadLettersOfOneCause() throws Exception {
        QueueMXBean bean = queue("causes");
        DistributedQueue<String> queue = node.queue("causes", Codecs.string());
        for (String reason : List.of("no customer 17", "<html>timeout", "no customer 18")) {
            queue.add("order");
            queue.receive(Timeouts.HANG, Duration.ofHours(1)).orElseThrow().reject(reason);
        }
        String all = completed(bean, bean.startSearch("", "dead", ""));
        List<CauseInfo> causes = bean.readCauses(all);
        assertThat(causes).extracting(CauseInfo::count).containsExactly(2L, 1L);
        assertThat(causes.get(1).cause()).startsWith(" <html>");
        assertThat(bean.showCauses(all)).contains("cause " + causes.get(0).id() + ": 2 dead letters");

        String one = completed(bean, bean.startCauseSearch(all, causes.get(0).id()));
        assertThat(bean.showSearch(one, 0))
                .startsWith("SEARCHED: 2 matches in 3 elements")
                .contains("no customer 18");
        assertThatThrownBy(() -> bean.retryMatches(one, 0)).hasMessageStartingWith("nothing was changed");
        assertThat(bean.retryMatches(one, 2)).isEqualTo("retried 2 matches");
        assertThat(bean.browse(0, 10)).hasSize(2);
        assertThat(bean.cancelSearch(one)).startsWith("APPLIED: changed 2 and skipped 0 of 2");
    }

    @Test
    void aPartialChangeFailsWithItsCounts() throws Exception {
        QueueMXBean bean = queue("partial");
        QueueMXBean other = queue("other");
        List.of("tea 1", "coffee", "TEA 2").forEach(bean::offerText);
        String search = completed(bean, bean.startSearch("tea", "", "content"));
        assertThat(bean.readMatches(search, 0, 10))
                .extracting(ElementInfo::content)
                .containsExactly("tea 1", "TEA 2");
        assertThatThrownBy(() -> other.deleteMatches(search, 2)).hasMessageContaining("not a search of queue other");
        assertThatThrownBy(() -> bean.readSearch(search, 5_001)).hasMessageContaining("0 to 5000");
        assertThatThrownBy(() -> bean.startSearch("", "stuck", ""))
                .hasMessageStartingWith("states stuck is not allowed");

        bean.pollText();
        assertThatThrownBy(() -> bean.moveMatches(search, "other", 2))
                .hasMessageStartingWith("partial result: moved 1 of 2 matches, and skipped 1");
        assertThat(other.browse(0, 10)).containsExactly("TEA 2");
    }

    @Test
    void showsBlockedElementsApartFromScheduledOnes() throws Exception {
        QueueMXBean bean = queue("blocked");
        long first = bean.offerElement("first", "ordering.key=k").sequence();
        long second = bean.offerElement("second", "ordering.key=k").sequence();
        bean.offerElement("later", "delay=1h");

        await().atMost(Timeouts.HANG).ignoreExceptions().until(() -> bean.getDelayed() == 2);
        assertThat(List.of(bean.getBlocked(), bean.getScheduled(), bean.getBlocker(), bean.getCapacityElements()))
                .containsExactly(1L, 1L, first, -1L);
        assertThat(bean.readElements("blocked", 0, 10).elements())
                .extracting(ElementInfo::blockedBy)
                .containsExactly(first);
        assertThat(bean.readElements("scheduled", 0, 10).elements())
                .extracting(ElementInfo::content)
                .containsExactly("later");
        assertThat(bean.showElement(second)).contains("blocked by sequence " + first);
    }

    @Test
    void pagesThroughTheKeysWithAPrefix() throws Exception {
        node.createMap(MapSettings.of("prices", "string", "string"));
        MapMXBean bean = proxy(new MapBean(service, new Readings(service.monitoring()), "prices"), MapMXBean.class);
        List.of("a1", "a2 ", "a3", "b1").forEach(key -> bean.putText(key, "v"));

        List<String> keys = new ArrayList<>();
        String from = "";
        do {
            KeyPageInfo page = bean.readKeys("a", from, 2);
            keys.addAll(page.keys());
            from = page.next();
        } while (!from.isEmpty());
        assertThat(keys).containsExactlyInAnyOrder("a1", "a2 ", "a3");
        assertThat(bean.showKeys("a2", "")).isEqualTo("\"a2 \"");
    }
}
