package io.ngrid.architecture;

import static io.ngrid.architecture.WatchedNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.JobId;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.management.ElementInfo;
import io.ngrid.management.QueueMXBean;
import io.ngrid.management.jmx.NodeMBeans;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.CompositeDataSupport;
import javax.management.openmbean.CompositeType;
import javax.management.openmbean.OpenType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How an operator sees, offers and cancels jobs, on a real node [Q62], [Q63]. */
@Tag("manual")
@Timeout(180)
class JobOperationsTest {
    private static final JobId HOOK = JobId.of("acme", "hook-17");
    private static final String CANCEL = "ngrid:job-cancel --ordering-key acme calls hook-17";

    private NGridNode node;
    private ManagementService management;
    private DistributedQueue<String> calls;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        node = NGridNodes.start(Timeouts.config()
                .port(Ports.free(1)[0])
                .durability(Durability.OS)
                .dataDirectory(directory)
                .build());
        management = new ManagementService((NodeAdmin) node);
        eventually().until(node::canServe);
        run("ngrid:queue-create --order fair calls");
        calls = node.queue("calls", Codecs.string());
    }

    @AfterEach
    void stop() {
        management.close();
        node.close();
    }

    @Test
    void everyViewOfAnElementShowsItsJobIdAsText() throws Exception {
        String id = "hook\u001b[2J\n";
        offer("call", JobId.of(id));
        QueueMXBean bean = bean();

        assertThat(List.of(
                        run("ngrid:element-list --wide calls"),
                        run("ngrid:element-list --json calls"),
                        run("ngrid:element-get calls 1"),
                        run("ngrid:element-search --wide --in job calls HOOK"),
                        OperatorShell.runInTerminal(management, "ngrid:element-list calls", 160),
                        OperatorShell.runInTerminal(management, "ngrid:element-search calls hook", 160),
                        bean.showElements("ready", 0),
                        bean.showJob(id, "")))
                .allSatisfy(text -> assertThat(text).contains("hook\\").doesNotContain("\u001b[2J"));
        assertThat(bean.readJob(id, "").jobId()).isEqualTo(id);
        assertThat(run("ngrid:element-search --in key,content calls hook")).doesNotContain("ready");
    }

    @Test
    void aJobIsFoundOnlyWithItsOrderingKey() throws Exception {
        offer("call", HOOK);

        assertThat(run("ngrid:job-get --ordering-key acme calls hook-17"))
                .containsPattern("Job ID +\\| hook-17")
                .endsWith("call" + System.lineSeparator());
        assertThat(refusal("ngrid:job-get calls hook-17")).contains("no current element", "another ordering key");
        assertThat(run("ngrid:job-cancel calls hook-17")).startsWith("not found: ");
        assertThat(calls.admin().get(HOOK)).isPresent();
    }

    @Test
    @Observes(events = "job-cancel")
    void aCancellationReportsWhetherTheJobMayHaveStartedAndIsAuditedWithoutItsId() throws Exception {
        offer("waiting", HOOK);
        assertThat(run(CANCEL)).startsWith("cancelled before its first delivery");
        assertThat(run(CANCEL)).startsWith("not found: ").doesNotContain("done");

        offer("running", HOOK);
        Delivery<String> running = receive();
        assertThat(bean().cancelJob("hook-17", "acme")).startsWith("may have started: ");
        running.ack();

        assertThat(((NodeAdmin) node).events())
                .filteredOn(event -> event.action().equals("job-cancel"))
                .allSatisfy(event -> assertThat(event.toString()).doesNotContain("hook-17", "acme"))
                .map(ClusterEvent::result)
                .map(result -> result.split(" ", 2)[0])
                .containsExactlyInAnyOrder("cancelled", "not", "may");
        eventually().untilAsserted(() -> assertThat(bean().showEvents()).contains("job-cancel"));
    }

    @Test
    void anOfferReplacesAWaitingJobOnlyOnRequest() throws Exception {
        String offer = "ngrid:queue-offer --job-id hook-17 --ordering-key acme ";
        assertThat(run(offer + "calls first")).isEqualToIgnoringNewLines("offered");
        assertThat(run(offer + "calls second")).isEqualToIgnoringNewLines("kept");
        assertThat(bean().offerTextWith("third", "job.id=hook-17; ordering.key=acme"))
                .isEqualTo("KEPT");
        assertThat(calls.admin().get(HOOK).orElseThrow().element()).isEqualTo("first");

        assertThat(run(offer + "--job-mode replace calls fourth")).isEqualToIgnoringNewLines("offered");
        assertThat(calls.admin().get(HOOK).orElseThrow().element()).isEqualTo("fourth");

        assertThat(refusal(offer + "--job-mode drop calls x")).contains("--job-mode", "keep, replace");
        assertThat(refusal("ngrid:queue-offer --job-mode replace calls x")).isEqualTo("--job-mode needs a job ID");
    }

    @Test
    void anOfferToAFullKeyNamesTheSetting() throws Exception {
        run("ngrid:queue-set --setting key.capacity=1 calls");
        offer("first", HOOK);

        assertThat(OperatorShell.runInTerminal(management, "ngrid:queue-offer --ordering-key acme calls second", 160))
                .contains("key.capacity = 1");
        assertThat(((NodeAdmin) node).events())
                .anyMatch(event -> event.result().contains("not offered: the ordering key"));
    }

    @Test
    void aRetriedOrMovedElementKeepsItsJobId() throws Exception {
        run("ngrid:queue-create parked");
        long sequence = deadLetter(HOOK);
        assertThat(bean().showDeadLetters(0)).contains("job ID: hook-17");

        run("ngrid:element-retry calls " + sequence);
        assertThat(calls.admin().get(HOOK).orElseThrow().sequence()).isEqualTo(sequence);
        run("ngrid:element-move calls " + sequence + " parked");
        assertThat(node.queue("parked", Codecs.string()).admin().get(HOOK)).isPresent();
    }

    @Test
    void noChangeReportsSuccessForAnElementWhoseJobIdIsTaken() throws Exception {
        long taken = deadLetter(HOOK);
        deadLetter(JobId.of("free"));
        offer("successor", HOOK);

        assertThat(run("ngrid:queue-redrive calls")).startsWith("put back 1 of 2: the others have the job ID");
        assertThat(((NodeAdmin) node).events())
                .anyMatch(event -> event.result().startsWith("requeued 1 dead letter and left 1: "));
        assertThat(refusal("ngrid:element-retry calls " + taken)).contains("has the job ID of element");
        assertThat(refusal("ngrid:element-retry-all --force calls"))
                .contains("retried 0 of 1 match, and skipped 1", "job ID that is taken");

        run("ngrid:queue-create parked");
        assertThat(refusal("ngrid:element-move-all --force --to parked --in job calls hook-17"))
                .contains("moved 1 of 2 matches, and skipped 1", "job ID that is taken");
    }

    @Test
    void aRedriveNamesTheLimitThatStoppedIt() throws Exception {
        run("ngrid:queue-set --capacity-bytes 1000 calls");
        for (String id : List.of("a", "b", "c")) {
            deadLetter(JobId.of(id));
        }
        assertThat(run("ngrid:queue-redrive --max 1 calls")).isEqualToIgnoringNewLines("put back 1 of 3");
        run("ngrid:queue-set --capacity 1 calls");
        assertThat(run("ngrid:queue-redrive calls"))
                .startsWith("put back 0 of 2: queue calls is full, its capacity is 1 element");
        run("ngrid:queue-set --capacity 10 --capacity-bytes 1 calls");
        assertThat(run("ngrid:queue-redrive calls")).contains("put back 0 of 2: ", "capacity of 1 bytes");
    }

    /** The operation of an MXBean that returns an element. */
    public interface ElementMXBean {
        ElementInfo read();
    }

    /** The same operation in open data. */
    public interface OpenElement {
        CompositeData read();
    }

    @Test
    void aProxyReadsTheElementsOfANodeWithoutJobIds() throws Exception {
        offer("call", HOOK);
        ElementInfo element = bean().readElement(1);
        var current = (CompositeData) new StandardMBean(() -> element, ElementMXBean.class, true)
                .invoke("read", new Object[0], new String[0]);

        assertThat(throughProxy(current)).isEqualTo(element);
        ElementInfo old = throughProxy(without(current, "jobId"));
        assertThat(List.of(old.content(), old.orderingKey(), old.jobId())).containsExactly("call", "acme", "");
    }

    private static ElementInfo throughProxy(CompositeData data) throws Exception {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        ObjectName name = new ObjectName("test:type=Element");
        server.registerMBean(new StandardMBean(() -> data, OpenElement.class), name);
        return JMX.newMXBeanProxy(server, name, ElementMXBean.class).read();
    }

    private static CompositeData without(CompositeData data, String item) throws Exception {
        CompositeType type = data.getCompositeType();
        String[] names =
                type.keySet().stream().filter(name -> !name.equals(item)).toArray(String[]::new);
        OpenType<?>[] types = Stream.of(names).map(type::getType).toArray(OpenType<?>[]::new);
        return new CompositeDataSupport(
                new CompositeType(type.getTypeName(), type.getDescription(), names, names, types),
                names,
                data.getAll(names));
    }

    private long offer(String element, JobId job) {
        return calls.offer(element, OfferOptions.NONE.replacing(job)).sequence();
    }

    private long deadLetter(JobId job) throws InterruptedException {
        long sequence = offer("failing", job);
        receive().reject("failed");
        return sequence;
    }

    private Delivery<String> receive() throws InterruptedException {
        return calls.receive(Timeouts.HANG, Duration.ofHours(1)).orElseThrow();
    }

    private QueueMXBean bean() {
        return NodeMBeans.queue(management, "calls");
    }

    private String run(String line) throws Exception {
        return OperatorShell.run(management, line);
    }

    private String refusal(String line) {
        return OperatorShell.refusal(management, line);
    }
}
