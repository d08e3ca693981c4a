package io.ngrid.itests.karaf;

import static org.awaitility.Awaitility.await;
import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import javax.management.Attribute;
import javax.management.InstanceNotFoundException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.RuntimeMBeanException;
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
    private static final String NODE = "io.ngrid:type=Node,node=node-1";
    private static final String QUEUE = "io.ngrid:type=Queue,node=node-1,name=default";
    private static final String MAP = "io.ngrid:type=Map,node=node-1,name=default";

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
                .map(argument ->
                        argument instanceof Integer ? "int" : argument instanceof Long ? "long" : "java.lang.String")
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

    @Test
    public void everyAttributeOfEveryBeanIsReadAndDescribed() throws Exception {
        Set<ObjectName> names = server.queryNames(new ObjectName("io.ngrid:*"), null);
        assertTrue(names.toString(), names.size() >= 3);
        for (ObjectName name : names) {
            assertReadAndDescribed(name);
        }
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
        assertEquals(declared, returned);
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
            boolean reads = List.of("browse", "peekText").contains(operation.getName());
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
            assertThrows(SecurityException.class, () -> invoke(limited, QUEUE, "offerText", "x"));
            assertThrows(SecurityException.class, () -> invoke(limited, MAP, "putText", "k", "v"));
            assertThrows(SecurityException.class, () -> invoke(limited, NODE, "transferLeadership", ""));
        }
        assertNull(invoke(QUEUE, "pollText"));
    }

    @Test
    public void rejectsWrongPassword() {
        assertThrows(
                SecurityException.class,
                () -> new User("karaf", "wrong").connect(getJmxServiceUrl()).close());
    }
}
