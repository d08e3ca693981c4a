package io.ngrid.itests.karaf;

import static org.awaitility.Awaitility.await;
import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import javax.management.Attribute;
import javax.management.InstanceNotFoundException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.RuntimeMBeanException;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.OpenType;
import javax.management.remote.JMXConnector;
import org.apache.karaf.itests.KarafTestSupport;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerSuite;

/** Accesses the MBeans as JConsole does: over RMI, with a container login, and with JDK classes only. */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerSuite.class)
public class JmxCase extends KarafTestSupport {
    private static final String CLUSTER = "io.ngrid:type=Cluster,node=node-1";
    private static final String NODE = "io.ngrid:type=Node,node=node-1";
    private static final String QUEUE = "io.ngrid:type=Queue,node=node-1,name=default";
    private static final String MAP = "io.ngrid:type=Map,node=node-1,name=default";
    private static final Map<Class<?>, String> PRIMITIVES =
            Map.of(Integer.class, "int", Long.class, "long", Boolean.class, "boolean");

    private JMXConnector connector;
    private MBeanServerConnection server;

    {
        retry = new Retry(false); // do not retry a failed test
    }

    @Override
    @Configuration
    public Option[] config() {
        return Containers.assembly(super.config());
    }

    @Before
    public void connect() throws Exception {
        connector = User.ADMIN.connect(getJmxServiceUrl());
        server = connector.getMBeanServerConnection();
        awaitRegistered(NODE);
        awaitRegistered(CLUSTER);
        awaitRegistered(QUEUE);
        awaitRegistered(MAP);
    }

    @After
    public void disconnect() throws Exception {
        connector.close();
    }

    private void awaitRegistered(String name) {
        await(name).atMost(Containers.TIMEOUT).until(() -> server.isRegistered(new ObjectName(name)));
    }

    private Object get(String name, String attribute) throws Exception {
        return server.getAttribute(new ObjectName(name), attribute);
    }

    private Object invoke(String name, String operation, Object... arguments) throws Exception {
        return invoke(server, name, operation, arguments);
    }

    private static Object invoke(MBeanServerConnection to, String name, String operation, Object... arguments)
            throws Exception {
        String[] types = Arrays.stream(arguments)
                .map(argument -> PRIMITIVES.getOrDefault(argument.getClass(), "java.lang.String"))
                .toArray(String[]::new);
        return to.invoke(new ObjectName(name), operation, arguments, types);
    }

    @Test
    public void exposesNodeAttributes() throws Exception {
        assertEquals("node-1", get(NODE, "Node"));
        assertEquals("LEADER", get(NODE, "State"));
        assertEquals("node-1", get(NODE, "Leader"));
        assertArrayEquals(new String[] {"node-1"}, (String[]) get(NODE, "Voters"));
        assertEquals(true, get(NODE, "WritesAllowed"));
    }

    /** Names its beans, because a query also finds those of queues that another test has deleted within the last second. */
    @Test
    public void everyAttributeOfEachTypeIsReadAndDescribed() throws Exception {
        String topic = "io.ngrid:type=Topic,node=node-1,name=jmx-described";
        invoke(CLUSTER, "createTopic", "jmx-described", "");
        try {
            awaitRegistered(topic);
            for (String name : List.of(NODE, CLUSTER, QUEUE, MAP, topic)) {
                assertReadAndDescribed(new ObjectName(name));
            }
        } finally {
            invoke(topic, "delete", true);
        }
        awaitUnregistered(topic);

        MBeanAttributeInfo size = Arrays.stream(
                        server.getMBeanInfo(new ObjectName(QUEUE)).getAttributes())
                .filter(attribute -> attribute.getName().equals("Size"))
                .findFirst()
                .orElseThrow();
        assertEquals("elements", size.getDescriptor().getFieldValue("units"));
    }

    private void assertReadAndDescribed(ObjectName name) throws Exception {
        MBeanInfo info = server.getMBeanInfo(name);
        assertEquals(name.toString(), "true", info.getDescriptor().getFieldValue("mxbean"));
        assertFalse(name.toString(), info.getDescription().startsWith("Information on"));
        Set<String> declared = new TreeSet<>();
        for (MBeanAttributeInfo attribute : info.getAttributes()) {
            declared.add(attribute.getName());
            assertTrue(name + " " + attribute, attribute.getDescriptor().getFieldValue("openType") instanceof OpenType);
            assertFalse(name + " " + attribute, attribute.getDescription().startsWith("Attribute exposed"));
        }
        Set<String> returned = new TreeSet<>();
        for (Attribute attribute :
                server.getAttributes(name, declared.toArray(String[]::new)).asList()) {
            returned.add(attribute.getName());
        }
        assertEquals(name.toString(), declared, returned);
    }

    /** The node needs a new data directory to join a peer, because its single-node cluster holds data. */
    @Test
    public void registersPeerMBeanWhilePeerIsConfigured() throws Exception {
        String peer = "io.ngrid:type=Peer,node=node-1,peer=node-2";
        try (NodeFile file = new NodeFile(configurationAdmin);
                OtherNode other = new OtherNode(bundleContext, "node-2")) {
            file.edit(OtherNode.settings());
            awaitRegistered(peer);
            await().atMost(Containers.TIMEOUT)
                    .ignoreException(InstanceNotFoundException.class)
                    .until(() -> get(NODE, "WritesAllowed"), Boolean.TRUE::equals);

            assertEquals("node-2", get(peer, "Peer"));
            assertEquals(OtherNode.ADDRESS, get(peer, "Address"));
            assertEquals(true, get(peer, "Connected"));
            assertEquals(true, get(peer, "Voter"));
            assertEquals(1, get(NODE, "PeersConnected"));
            assertEquals("node-2", get(NODE, "Leader"));
            assertReadAndDescribed(new ObjectName(peer));

            other.close();
            await().atMost(Containers.TIMEOUT).until(() -> get(peer, "Connected"), Boolean.FALSE::equals);
            await().atMost(Containers.TIMEOUT).until(() -> get(NODE, "WritesAllowed"), Boolean.FALSE::equals);
        }
        awaitUnregistered(peer);
        await().atMost(Containers.TIMEOUT)
                .ignoreException(InstanceNotFoundException.class) // while the node restarts
                .until(() -> get(NODE, "WritesAllowed"), Boolean.TRUE::equals);
    }

    private void awaitUnregistered(String name) {
        await(name).atMost(Containers.TIMEOUT).until(() -> !server.isRegistered(new ObjectName(name)));
    }

    @Test
    public void operationsDeclareTheirImpact() throws Exception {
        for (MBeanOperationInfo operation :
                server.getMBeanInfo(new ObjectName(QUEUE)).getOperations()) {
            boolean reads = operation.getName().matches("browse|peekText|show.*|read.*|start.*Search");
            assertEquals(
                    operation.getName(),
                    reads ? MBeanOperationInfo.INFO : MBeanOperationInfo.ACTION,
                    operation.getImpact());
        }
    }

    @Test
    public void offersAndPollsText() throws Exception {
        long offered = (long) get(QUEUE, "Offered");
        assertEquals(true, invoke(QUEUE, "offerText", "first"));
        assertEquals(true, invoke(QUEUE, "offerText", "second"));

        assertEquals("first", invoke(QUEUE, "peekText"));
        assertArrayEquals(new String[] {"second"}, (String[]) invoke(QUEUE, "browse", 1L, 10));
        await().atMost(Containers.TIMEOUT).until(() -> get(QUEUE, "Size"), Long.valueOf(2)::equals);
        assertEquals(offered + 2, get(QUEUE, "Offered"));
        assertEquals("first", invoke(QUEUE, "pollText"));
        assertEquals("second", invoke(QUEUE, "pollText"));
        assertNull(invoke(QUEUE, "pollText"));
    }

    @Test
    public void putsAndGetsText() throws Exception {
        assertNull(invoke(MAP, "putText", "jmx", "one"));
        assertEquals("one", invoke(MAP, "putText", "jmx", "two"));
        assertEquals("two", invoke(MAP, "getText", "jmx"));
        assertArrayEquals(new String[] {"jmx"}, jmxKeys());
        assertEquals("two", invoke(MAP, "removeText", "jmx"));
        assertNull(invoke(MAP, "getText", "jmx"));
    }

    private String[] jmxKeys() throws Exception {
        return Arrays.stream((String[]) invoke(MAP, "keys", 100))
                .filter("jmx"::equals)
                .toArray(String[]::new);
    }

    @Test
    public void otherCodecsAreReadOnly() throws Exception {
        Function<String, String> desk = new OrderDesk(bundleContext).component();
        String orders = "io.ngrid:type=Queue,node=node-1,name=orders";
        awaitRegistered(orders);
        assertEquals("true", desk.apply("offer ann 3"));

        assertTrue(((String) invoke(orders, "pollText")).startsWith("0x"));
        RuntimeMBeanException refused =
                assertThrows(RuntimeMBeanException.class, () -> invoke(orders, "offerText", "x"));
        assertContains("queue orders has codec kryo", refused.getCause().getMessage());
    }

    @Test
    public void singleNodeKeepsLeadership() throws Exception {
        assertEquals("node-1 leads now, after 0 ms", invoke(NODE, "transferLeadership", "node-1"));
        RuntimeMBeanException refused =
                assertThrows(RuntimeMBeanException.class, () -> invoke(NODE, "transferLeadership", ""));
        assertContains("no other voter is connected", refused.getCause().getMessage());
    }

    @Test
    public void viewerHasReadOnlyAccess() throws Exception {
        try (JMXConnector viewer = User.create("viewer").connect(getJmxServiceUrl())) {
            MBeanServerConnection limited = viewer.getMBeanServerConnection();
            assertEquals("default", limited.getAttribute(new ObjectName(QUEUE), "Name"));
            assertNull(invoke(limited, QUEUE, "peekText"));
            String[] verified = (String[]) invoke(limited, NODE, "verify");
            assertTrue(verified[verified.length - 1].startsWith("verify: OK"));
            assertEquals("none", invoke(limited, QUEUE, "showDeadLetters", 0L));
            assertThrows(SecurityException.class, () -> invoke(limited, QUEUE, "pause"));
            assertThrows(SecurityException.class, () -> invoke(limited, CLUSTER, "createQueue", "x", ""));
            assertThrows(SecurityException.class, () -> invoke(limited, QUEUE, "offerText", "x"));
            assertThrows(SecurityException.class, () -> invoke(limited, MAP, "putText", "k", "v"));
            assertThrows(SecurityException.class, () -> invoke(limited, NODE, "transferLeadership", ""));
        }
        assertNull(invoke(QUEUE, "pollText"));
    }

    /** Creates a queue and returns its object name. */
    private String createQueue(String name, String settings) throws Exception {
        assertEquals("created", invoke(CLUSTER, "createQueue", name, settings));
        String queue = "io.ngrid:type=Queue,node=node-1,name=" + name;
        awaitRegistered(queue);
        return queue;
    }

    /** The result of an operation, without the wrapping of long entries. */
    private String lines(String name, String operation, Object... arguments) throws Exception {
        return ((String) invoke(name, operation, arguments)).replace("\n    ", " ");
    }

    private long firstSequence(String queue, String state) throws Exception {
        CompositeData page = (CompositeData) invoke(queue, "readElements", state, 0L, 1);
        return (long) ((CompositeData[]) page.get("elements"))[0].get("sequence");
    }

    @Test
    public void inspectsAndChangesSingleElements() throws Exception {
        String queue = createQueue("jmx-elements", "max.deliveries=1");
        String other = createQueue("jmx-other", "");
        try {
            DistributedQueue<String> handle =
                    getOsgiService(NGridNode.class).queue(QueueSettings.of("jmx-elements", "string"), Codecs.string());
            handle.offer("poison");
            handle.receive(Containers.TIMEOUT, Duration.ofMinutes(5))
                    .orElseThrow()
                    .reject("no such customer");
            long dead = firstSequence(queue, "dead");
            String letters = lines(queue, "showDeadLetters", 0L);
            assertContains("sequence " + dead + ": 1 attempt on node-1", letters);
            assertContains("reason: no such customer content: poison", letters);
            assertContains("\n\npoison", (String) invoke(queue, "showElement", dead));

            invoke(queue, "retryElement", dead);
            assertEquals("none", lines(queue, "showDeadLetters", 0L));
            invoke(queue, "moveElement", firstSequence(queue, "ready"), "jmx-other");
            long moved = firstSequence(other, "ready");
            assertEquals("poison", ((CompositeData) invoke(other, "readElement", moved)).get("content"));
            invoke(other, "deleteElement", moved);
            RuntimeMBeanException gone =
                    assertThrows(RuntimeMBeanException.class, () -> invoke(other, "showElement", moved));
            assertEquals(IllegalArgumentException.class, gone.getCause().getClass());
            assertContains(
                    "queue jmx-other has no element with sequence " + moved,
                    gone.getCause().getMessage());

            handle.offerDelayed("later", Duration.ofDays(1));
            invoke(queue, "deliverElement", firstSequence(queue, "delayed"));
            invoke(queue, "pause");
            await().atMost(Containers.TIMEOUT).until(() -> get(queue, "Paused"), Boolean.TRUE::equals);
            assertNull(invoke(queue, "pollText"));
            invoke(queue, "resume");
            assertEquals("later", invoke(queue, "pollText"));
        } finally {
            invoke(queue, "delete", true);
            invoke(other, "delete", true);
        }
        awaitUnregistered(queue);
        awaitUnregistered(other);
    }

    @Test
    public void aViewerSearchesAndAManagerChangesTheMatches() throws Exception {
        String queue = createQueue("jmx-search", "");
        try (JMXConnector viewerLogin = User.create("viewer").connect(getJmxServiceUrl());
                JMXConnector managerLogin = User.create("manager", "viewer").connect(getJmxServiceUrl())) {
            MBeanServerConnection viewer = viewerLogin.getMBeanServerConnection();
            invoke(queue, "offerText", "tea");
            invoke(queue, "offerText", "coffee");
            String search = (String) invoke(viewer, queue, "startSearch", "TEA", "", "");
            await().atMost(Containers.TIMEOUT)
                    .until(
                            () -> ((CompositeData) invoke(viewer, queue, "readSearch", search, 1_000L)).get("phase"),
                            "SEARCHED"::equals);
            assertContains("content: tea", (String) invoke(viewer, queue, "showSearch", search, 0L));
            assertThrows(SecurityException.class, () -> invoke(viewer, queue, "retryMatches", search, 1L));
            assertThrows(SecurityException.class, () -> invoke(viewer, queue, "moveMatches", search, "default", 1L));
            assertThrows(SecurityException.class, () -> invoke(viewer, queue, "deleteMatches", search, 1L));

            assertEquals(
                    "deleted 1 match",
                    invoke(managerLogin.getMBeanServerConnection(), queue, "deleteMatches", search, 1L));
            assertEquals("coffee", invoke(queue, "peekText"));
        } finally {
            invoke(queue, "delete", true);
        }
        awaitUnregistered(queue);
    }

    @Test
    public void changesSettingsAndRecordsTheUser() throws Exception {
        String queue = createQueue("jmx-settings", "capacity=5; max.deliveries=2");
        User manager = User.create("manager", "viewer");
        try (JMXConnector login = manager.connect(getJmxServiceUrl())) {
            assertEquals("changed", invoke(queue, "changeSettings", "element.ttl=1h"));
            assertContains("element.ttl = 1h\nmax.deliveries = 2", lines(queue, "showSettings"));
            await().atMost(Containers.TIMEOUT)
                    .until(() -> get(queue, "ElementTtlMillis"), Long.valueOf(3_600_000)::equals);
            assertEquals(2, get(queue, "MaxDeliveries"));

            MBeanServerConnection limited = login.getMBeanServerConnection();
            assertThrows(SecurityException.class, () -> invoke(limited, queue, "changeSettings", "capacity=1"));
            invoke(limited, queue, "purge");
            String events = lines(queue, "showEvents");
            assertContains("queue-purge jmx-settings by " + manager.name() + " via JMX", events);
            assertContains("queue-create jmx-settings by karaf via JMX", events);
        } finally {
            invoke(queue, "delete", true);
        }
        awaitUnregistered(queue);
    }

    /**
     * An upgrade keeps the installed ACL files, which do not list the operations that it adds, so Karaf applies its
     * defaults. It applies the same defaults to a type without a file.
     */
    @Test
    public void operationsThatTheAclDoesNotListRequireAdmin() throws Exception {
        String unlisted = "io.ngrid:type=Unlisted,node=node-1";
        try (JMXConnector manager = User.create("manager", "viewer").connect(getJmxServiceUrl())) {
            Set<String> allowed = new TreeSet<>();
            for (String name : List.of(CLUSTER, NODE, QUEUE, MAP)) {
                MBeanOperationInfo[] operations =
                        server.getMBeanInfo(new ObjectName(name)).getOperations();
                assertFalse(name, allowedOperations(manager, name, operations).isEmpty());
                assertEquals(
                        operations.length,
                        allowedOperations(connector, unlisted, operations).size());
                allowed.addAll(allowedOperations(manager, unlisted, operations));
            }
            assertEquals(Set.of("getText"), allowed); // every release's ACL lists it
        }
    }

    private static List<String> allowedOperations(JMXConnector login, String bean, MBeanOperationInfo[] operations)
            throws Exception {
        List<String> allowed = new ArrayList<>();
        for (MBeanOperationInfo operation : operations) {
            String[] signature = Arrays.stream(operation.getSignature())
                    .map(MBeanParameterInfo::getType)
                    .toArray(String[]::new);
            if ((boolean) login.getMBeanServerConnection()
                    .invoke(
                            new ObjectName("org.apache.karaf:type=security,area=jmx,name=root"),
                            "canInvoke",
                            new Object[] {bean, operation.getName(), signature},
                            new String[] {"java.lang.String", "java.lang.String", String[].class.getName()})) {
                allowed.add(operation.getName());
            }
        }
        return allowed;
    }

    @Test
    public void rejectsWrongPassword() {
        assertThrows(
                SecurityException.class,
                () -> new User("karaf", "wrong").connect(getJmxServiceUrl()).close());
    }
}
