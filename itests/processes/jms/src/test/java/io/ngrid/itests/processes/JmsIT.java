package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.itests.watcher.Watcher;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Topic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The features ngrid-amqp, ngrid-jms and ngrid-jakarta-jms in one stock Karaf, with the examples of docs/jms/karaf.md. */
@Tag("jms")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class JmsIT {
    @RegisterExtension
    static final JmsContainer KARAF = new JmsContainer();

    private static final long WAIT_MILLIS = 120_000;

    /** Another broker may still own the port when an application moves to NGrid. */
    @BeforeAll
    static void installWhileThePortIsBusy() throws IOException {
        assertThat(KARAF.run("bundle:list -s")).contains("io.ngrid.node").doesNotContain("io.ngrid.amqp");
        try (ServerSocket busy = new ServerSocket(KARAF.amqpPort, 1, InetAddress.getLoopbackAddress())) {
            KARAF.run(JmsPage.MANUAL.command("feature:install ngrid"));
            assertThat(KARAF.file(Watcher.FILE))
                    .as("stopped or refreshed bundles")
                    .isEmptyFile();
            KARAF.deployApplications();

            assertThat(KARAF.probe("send letters first")).isEqualTo("sent");
            assertThat(KARAF.run("ngrid:status")).contains("LEADER", "" + busy.getLocalPort());
        }
        awaitPort();
    }

    private static void awaitPort() {
        eventually().ignoreExceptions().until(() -> {
            try (JMSContext jms = connect("karaf", "karaf")) {
                return jms.createTemporaryQueue() != null;
            }
        });
    }

    /** Without failover, so that a lost connection fails the test. */
    private static JMSContext connect(String user, String password) {
        return new JmsConnectionFactory("amqp://127.0.0.1:" + KARAF.amqpPort).createContext(user, password);
    }

    private static void send(String user, String password, String queue) {
        try (JMSContext jms = connect(user, password)) {
            jms.createProducer().send(jms.createQueue(queue), "from " + user);
        }
    }

    @Test
    void commandsAcceptASubscriptionAsTerminalsShowIt() {
        try (JMSContext jms = connect("karaf", "karaf")) {
            jms.setClientID("billing-app");
            Topic topic = jms.createTopic("bulletins/eu");
            jms.createDurableConsumer(topic, "daily").close();
            jms.createProducer().send(topic, "first bulletin");

            assertThat(KARAF.run("ngrid:queue-browse 'bulletins/eu: daily (client billing-app)'"))
                    .contains("first bulletin");
            jms.unsubscribe("daily");
        }
    }

    @Test
    void anOrderPassesTheCommandTheComponentCamelAndAWorker() throws IOException {
        KARAF.run(JmsPage.MANUAL.command("jms:send").replace("PASSWORD", "karaf"));

        KARAF.awaitText("console.log", "posted: letter with invoice for book");
    }

    @Test
    void aJakartaClientGetsItsReplyFromAJavaxRoute() {
        assertThat(KARAF.probe("request prices tea")).isEqualTo("tea costs 12");
    }

    @Test
    void theContainerKeepsItsJmsApi() {
        assertThat(KARAF.run("package:exports -p javax.jms --no-format"))
                .contains("javax.jms-api")
                .doesNotContain("geronimo-jms_2.0");
    }

    @Test
    void aBundleForJms11SeesTheFactory() {
        assertThat(KARAF.run("echo (jms11:send ngrid letters old)")).contains("sent");
        KARAF.awaitText("console.log", "posted: old");
    }

    @Test
    void theDistributionChangesTheFeaturesAsThisContainerDoes() throws IOException {
        assertThat(KarafNodes.DISTRIBUTION.resolve("etc/org.apache.karaf.features.xml"))
                .content()
                .contains(Kar.urls(JmsPage.COMPATIBILITY.blocks("xml").get(0).replace('"', '<')));
    }

    @Test
    void aNamedFactoryHasItsOwnRolesAndConnections() throws IOException {
        KARAF.write("etc/io.ngrid.jms-old.cfg", "name = backup\nroles = admin\n");
        KARAF.write("etc/io.ngrid.jms.factory-post.cfg", "name = post\nroles = shop\n");
        KARAF.write("etc/io.ngrid.jms.factory-twin.cfg", "name = ngrid\nroles = shop\n");
        KARAF.write("etc/org.ops4j.connectionfactory-stamps.cfg", "name = stamps\ntype = ngrid.post\n");
        for (String factory : List.of("post", "stamps")) {
            KARAF.awaitOutput("echo (jms20:send " + factory + " letters named)", "sent");
            assertThat(KARAF.run("echo (jms20:send " + factory + " orders x)")).contains("JMSSecurityException");
        }
        KARAF.awaitOutput("ngrid:status", "factory-twin.cfg is not applied: etc/io.ngrid.jms.cfg already uses");
        assertThat(KARAF.run("ngrid:findings --no-format"))
                .contains("The file of a JMS connection factory is not applied")
                .doesNotContain("does not accept connections");
        KARAF.awaitOutput("service:list jakarta.jms.ConnectionFactory", "name = post-jakarta");
        KARAF.run("jms20:hold ngrid; jms20:hold post; jms20:hold stamps");

        KARAF.awaitWriteBack();
        Files.delete(KARAF.file("etc/io.ngrid.jms.factory-post.cfg"));
        Files.delete(KARAF.file("etc/io.ngrid.jms.factory-twin.cfg"));

        KARAF.awaitOutput("echo (jms20:held ngrid) (jms20:held post) (jms20:held stamps)", "open closed closed");
        assertThat(KARAF.run("jms:connectionfactories")).doesNotContain("post", "stamps", "backup");
        eventually().until(() -> !KARAF.run("ngrid:status").contains("not applied"));
    }

    @Test
    void aFileOfPaxJmsNeedsOnlyAnotherType() throws IOException {
        KARAF.write("etc/org.ops4j.connectionfactory-moved.cfg", """
                name = moved
                type = ngrid
                jms.url = tcp://127.0.0.1:61616
                jms.userName = shop
                jms.password = secret
                jms.clientID = till
                jms.useAsyncSend = true
                pool = pooledjms
                pool.maxConnections = 1
                xa = false
                """);

        KARAF.awaitOutput("echo (jms20:send moved letters moved)", "sent");
        assertThat(KARAF.run("echo (jms20:send moved orders x)")).contains("JMSSecurityException");
        assertThat(KARAF.run("echo (jms20:id moved)")).contains("id=till");
        KARAF.awaitText("data/log/karaf.log", "these keys are ignored: url, useAsyncSend.");
    }

    @Test
    void aCreatedFactoryLoadsObjectsWithTheContextClassLoader() {
        KARAF.run("jms:create -t ngrid created");

        KARAF.awaitOutput("echo (jms20:object created)", "Letter[text=hello]");
    }

    @Test
    void xaIsRefusedWithTheRemedy() throws IOException {
        KARAF.write(
                "etc/org.ops4j.connectionfactory-xa.cfg",
                "name = twophase\ntype = ngrid\npool = pooledjms\nxa = true\n");

        KARAF.awaitText("data/log/karaf.log", "NGrid has no XA");
        assertThat(KARAF.run("jms:connectionfactories")).doesNotContain("twophase");
    }

    @Test
    void theProviderFollowsPaxJmsWithoutARefreshOfNGrid() throws IOException {
        KARAF.write("etc/org.ops4j.connectionfactory-late.cfg", "name = late\ntype = ngrid\n");
        KARAF.awaitOutput("echo (jms20:send late letters before)", "sent");
        KARAF.run("jms20:hold ngrid; jms20:hold late");

        KARAF.run("bundle:refresh org.ops4j.pax.jms.pax-jms-api");

        KARAF.awaitOutput(
                "echo (jms20:held ngrid) (jms20:held late) (jms20:send late letters after)", "open closed sent");
        KARAF.awaitOutput("jms:connectionfactories", "late");
    }

    @Test
    void karafsCommandsWork() {
        assertThat(KARAF.run("jms:connectionfactories")).contains("ngrid");
        assertThat(KARAF.run("jms:info ngrid")).contains("Qpid");
        KARAF.run("jms:send ngrid inbox one; jms:send jms/ngrid inbox two");

        assertThat(KARAF.run("jms:count ngrid inbox")).containsPattern("(?m)^\\s*2\\s*$");
        assertThat(KARAF.run("jms:browse ngrid inbox")).containsSubsequence("one", "two");
        // These two end when no message arrives for a moment.
        eventually().untilAsserted(() -> {
            KARAF.run("jms:move ngrid inbox archive");
            assertThat(KARAF.run("jms:browse ngrid archive")).containsSubsequence("one", "two");
        });
        eventually().untilAsserted(() -> {
            KARAF.run("jms:consume ngrid archive");
            assertThat(KARAF.run("jms:count ngrid archive")).containsPattern("(?m)^\\s*0\\s*$");
        });
    }

    @Test
    void clientsLogInThroughTheRealmAndHaveItsRoles() {
        send("shop", "secret", "letters");
        KARAF.awaitText("console.log", "posted: from shop");

        assertThatThrownBy(() -> send("shop", "secret", "orders")).isInstanceOf(JMSSecurityRuntimeException.class);
        assertThatThrownBy(() -> send("shop", "wrong", "letters")).isInstanceOf(JMSSecurityRuntimeException.class);
        assertThatThrownBy(() -> send("reader", "secret", "letters")).isInstanceOf(JMSSecurityRuntimeException.class);
        assertThatThrownBy(() -> send(null, null, "letters")).isInstanceOf(JMSSecurityRuntimeException.class);
    }

    @Test
    void theLocalFactoryChecksAGivenLogin() {
        assertThat(KARAF.probe("send letters local shop secret")).isEqualTo("sent");
        assertThat(KARAF.probe("send orders local shop secret")).contains("JMSSecurityRuntimeException");
        assertThat(KARAF.probe("send letters local shop wrong")).contains("JMSSecurityRuntimeException");
    }

    @Test
    void aRemovedUserGetsNoPooledConnection() throws IOException {
        Path users = KARAF.file("etc/users.properties");
        String original = Files.readString(users);
        Files.writeString(users, original + "\nleaver = secret,shop\n");
        assertThat(KARAF.probe("send letters local leaver secret")).isEqualTo("sent");

        Files.writeString(users, original);
        // This refusal takes a second, for which the pool trusts a login.
        assertThatThrownBy(() -> send("leaver", "secret", "letters")).isInstanceOf(JMSSecurityRuntimeException.class);
        assertThat(KARAF.probe("send letters local leaver secret")).contains("JMSSecurityRuntimeException");
    }

    @Test
    void aReusedConnectionBehavesLikeANewOne() {
        assertThat(KARAF.probe("reuse")).isEqualTo("reused=true shared=false listener=null stopped=true started=true");
        assertThat(KARAF.probe("identify reports")).isEqualTo("[reports, reports]");
    }

    @Test
    void aClosedSessionReturnsItsUnacknowledgedMessages() {
        assertThat(KARAF.probe("abandon")).isEqualTo("[kept false, kept true]");
    }

    @Test
    void contextsShareTheirConnectionAndAcknowledge() {
        assertThat(KARAF.probe("contexts")).isEqualTo("id=shared received=one next=two");
    }

    @Test
    void aListenerThatThrowsUsesUpAttempts() {
        assertThat(KARAF.probe("fail")).isEqualTo("[1, 2, 3]");
    }

    @Test
    void aMessageThatIsAlwaysRecoveredBecomesADeadLetter() {
        KARAF.run("ngrid:queue-create --codec string --max-deliveries 3 poison");

        assertThat(KARAF.probe("poison")).isEqualTo("[1, 2, 3]");
        KARAF.awaitOutput("ngrid:queue-browse poison.dlq", "bad");
    }

    @Test
    void anObjectMessageHasTheAllowedClassesOfTheReceivingBundle() {
        assertThat(KARAF.probe("objects"))
                .startsWith("[Parcel[content=book], ")
                .contains("Forbidden class java.io.File");
    }

    @Test
    void theConnectionsOfAStoppedBundleAreClosed() {
        KARAF.probe("listen forgetful forgotten");
        assertThat(KARAF.run("ngrid:connection-list --wide")).contains("forgetful");
        assertThat(KARAF.probe("identify forgetful")).contains("InvalidClientIDException");

        KARAF.run("bundle:restart probe");

        KARAF.awaitProbe();
        assertThat(KARAF.probe("identify forgetful")).isEqualTo("[forgetful, forgetful]");
    }

    @Test
    void aRemoteConnectionSurvivesARestartAndAnUpdateOfTheNodeBundle() {
        try (JMSContext jms = connect("karaf", "karaf")) {
            JMSConsumer consumer = jms.createConsumer(jms.createQueue("steady"));
            for (String command : new String[] {"bundle:restart", "bundle:update"}) {
                KARAF.run(command + " io.ngrid.node");

                jms.createProducer().send(jms.createQueue("steady"), command);
                assertThat(consumer.receiveBody(String.class, WAIT_MILLIS)).isEqualTo(command);
            }
        }
    }

    /** The short form of {@link CamelClusterIT}, and the example of docs/java/camel.md. */
    @Test
    void clusteredCamelRoutesFollowTheNodeWithoutARestartOfCamel() throws IOException {
        JmsPage page = JmsPage.CAMEL;
        KARAF.run(page.command("feature:install") + " camel-master");
        KARAF.write("etc/io.ngrid.map-imported.cfg", page.blocks("properties").get(0));
        CamelJobs jobs = new CamelJobs(KARAF.directory());
        List<String> jars = KARAF.camelJars();
        Path imports = JmsPage.bundle("imports", page.blocks("java"), KARAF.directory(), jars);
        KARAF.run("bundle:install -s " + imports.toUri() + " "
                + jobs.bundle(600, jars).toUri());
        long policy = jobs.awaitWork("policy").token();
        long master = jobs.awaitWork("master").token();

        KARAF.run("bundle:update io.ngrid.node");

        jobs.awaitTokenAbove("policy", policy);
        jobs.awaitTokenAbove("master", master);
        Files.createDirectories(KARAF.file("inbox"));
        KARAF.write("inbox/a.csv", "tea");
        KARAF.awaitText("data/log/karaf.log", "Imported a.csv");
        assertThat(jobs.activations()).hasSize(1);

        KARAF.run("bundle:uninstall imports jobs; feature:uninstall ngrid-camel camel-master");
        eventually().until(() -> !KARAF.run("ngrid:lock-list").contains("camel."));
        jobs.assertNoRouteRanTwice();
    }

    @Test
    void aPolicyFileAppliesToNewQueuesAndByACommandToExistingOnes() throws IOException {
        String file = "etc/io.ngrid.policy-parcels.cfg";
        send("karaf", "karaf", "parcels/old");
        KARAF.write(file, "pattern = parcels/*\nmax.deliveries = 7\n");
        KARAF.awaitOutput("ngrid:policy-list", "parcels/* max.deliveries=7");
        KARAF.write("etc/io.ngrid.policy-mistyped.cfg", "pattern = parcels.>\n");
        KARAF.awaitOutput("ngrid:findings", "policy-mistyped.cfg");
        KARAF.write("etc/io.ngrid.policy-second.cfg", "pattern = parcels/*\nmax.deliveries = 2\n");
        KARAF.awaitOutput("ngrid:status", "policy-parcels.cfg has the same pattern");

        // The first client after a start of the server must already find the policy.
        KARAF.run("bundle:restart io.ngrid.amqp");
        awaitPort();
        send("karaf", "karaf", "parcels/new");

        assertThat(KARAF.run("ngrid:queue-info parcels/new")).contains("parcels/*");
        assertThat(KARAF.run("ngrid:policy-apply --dry-run"))
                .contains("parcels_x2F_old", "max.deliveries from '20' to '7'", "nothing was changed")
                .doesNotContain("parcels_x2F_new");
        assertThat(KARAF.run("ngrid:queue-info parcels/old")).doesNotContain("parcels/*");
        assertThat(KARAF.run("ngrid:policy-apply --dry-run parcels")).contains("no queue matches parcels", "'TOPIC.*'");
        KARAF.run("ngrid:policy-apply --force");
        assertThat(KARAF.run("ngrid:queue-info parcels/old")).contains("parcels/*");

        assertThat(KARAF.run("ngrid:event-list --target parcels/old")).contains("queue-set");

        Files.delete(KARAF.file("etc/io.ngrid.policy-mistyped.cfg"));
        Files.delete(KARAF.file("etc/io.ngrid.policy-second.cfg"));
        KARAF.write(file, "pattern = parcels/*\nmax.deliveries = many\n");
        KARAF.awaitOutput("ngrid:findings", "many");
        assertThat(KARAF.run("ngrid:policy-list")).contains("max.deliveries=7");
        Files.delete(KARAF.file(file));
        eventually().until(() -> !KARAF.run("ngrid:findings").contains("io.ngrid.policy"));
        KARAF.run("ngrid:queue-delete --force parcels/old; ngrid:queue-delete --force parcels/new");
    }

    @Test
    void anInvalidFileIsReportedAndTheServerKeepsRunning() throws IOException {
        try (JMSContext jms = connect("karaf", "karaf")) {
            jms.start();
            KARAF.edit("io.ngrid.amqp.cfg", Map.of("lease", "soon"));
            KARAF.awaitOutput("ngrid:status", "lease = soon is not allowed");
            KARAF.edit("io.ngrid.amqp.cfg", Map.of("lease", "", "tls.certificate", "absent.pem"));
            KARAF.awaitOutput("ngrid:status", "absent.pem");
            KARAF.edit("io.ngrid.amqp.cfg", Map.of("tls.certificate", ""));
            eventually().until(() -> !KARAF.run("ngrid:status").contains("not applied"));

            jms.createProducer().send(jms.createQueue("letters"), "on the same connection");
        }
        KARAF.awaitText("console.log", "posted: on the same connection");
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void localConnectionsFollowTheServerAndEndWithTheirFactory() throws IOException {
        KARAF.probe("listen follower followed");

        KARAF.run("bundle:restart io.ngrid.amqp");
        assertThat(KARAF.probe("send followed restarted")).isEqualTo("sent");
        assertThat(KARAF.probe("heard")).isEqualTo("restarted");

        KARAF.run("ngrid:queue-create empty");
        KARAF.edit("io.ngrid.amqp.cfg", Map.of("port", "off", "role.shop.send", "empty"));
        KARAF.awaitOutput("echo (probe:send empty x shop secret)", "sent");
        assertThatThrownBy(() -> send("karaf", "karaf", "letters")).hasMessageContaining("refused");
        assertThat(KARAF.probe("send followed reconfigured")).isEqualTo("sent");
        // The acknowledgement of the first message may have been lost in the restart.
        eventually().until(() -> KARAF.probe("heard"), "reconfigured"::equals);

        KARAF.edit("io.ngrid.jms.cfg", Map.of("jms.prefetchPolicy.al", "1"));
        KARAF.awaitOutput("ngrid:status", "io.ngrid.jms.cfg is not applied: jms.prefetchPolicy.al is not a known");
        KARAF.awaitWriteBack();
        KARAF.run("config:edit io.ngrid.jms; config:property-delete jms.prefetchPolicy.al;"
                + " config:property-set roles manager; config:update");
        KARAF.awaitOutput("echo (probe:heard)", "its file in etc has changed");
        KARAF.awaitOutput("echo (probe:send unknown x)", "JMSSecurityRuntimeException");
        assertThat(KARAF.probe("send orders pen")).isEqualTo("sent");
        KARAF.awaitText("console.log", "posted: letter with invoice for pen");
        assertThat(KARAF.run("ngrid:status")).doesNotContain("not applied");

        KARAF.edit("io.ngrid.amqp.cfg", Map.of("realm", "karaff"));
        KARAF.awaitOutput("ngrid:status", "the JAAS realm karaff does not exist");
        KARAF.awaitWriteBack();
        KARAF.run("config:property-set -p io.ngrid.jms roles admn");
        KARAF.awaitOutput("ngrid:status", "none of the roles [admn] has a permission");
        assertThat(KARAF.probe("send letters kept")).isEqualTo("sent");
        KARAF.awaitWriteBack();
        KARAF.run("config:property-set -p io.ngrid.amqp role.admn.send orders");
        KARAF.awaitOutput("echo (probe:send letters refused)", "JMSSecurityRuntimeException");
        KARAF.awaitWriteBack();
        KARAF.run("config:property-set -p io.ngrid.jms roles admin");
        KARAF.awaitOutput("echo (probe:send letters again)", "sent");
    }

    @Test
    @Order(Order.DEFAULT + 2)
    void camel2RunsTheSameRoutesInBlueprint() throws IOException {
        KARAF.run("bundle:uninstall example; feature:uninstall camel-jms camel-core");
        KARAF.run(JmsPage.COMPATIBILITY.command("feature:repo-add"));
        KARAF.run(JmsPage.COMPATIBILITY.command("feature:install"));
        KARAF.write("deploy/routes.xml", JmsPage.COMPATIBILITY.blocks("xml").get(1));

        KARAF.awaitOutput("echo (probe:request prices milk)", "milk costs 12");
        assertThat(KARAF.probe("send invoices milk")).isEqualTo("sent");
        KARAF.awaitOutput("ngrid:queue-browse letters", "letter with milk");
    }

    @Test
    @Order(Order.DEFAULT + 3)
    void uninstallingLeavesNoThread() throws IOException {
        assertThat(KARAF.jcmd("Thread.print")).contains("QpidJMS", "ngrid-amqp");

        KARAF.run("bundle:uninstall probe jms11 jms20 routes.xml; feature:uninstall ngrid-jms ngrid-jakarta-jms");

        eventually()
                .untilAsserted(() -> assertThat(KARAF.jcmd("Thread.print"))
                        .doesNotContain("Qpid", "JmsSession", "AmqpProvider", "Failover", "ngrid-amqp", "ngrid-jms"));
        assertThat(KARAF.run("ngrid:status")).contains("LEADER");
    }

    /** Takes a minute: Qpid JMS leaves a thread-local codec in each thread that has sent, and the shell keeps idle threads. */
    @Test
    @Order(Order.DEFAULT + 4)
    void uninstallingReleasesTheClassLoaders() throws IOException {
        try {
            eventually().untilAsserted(() -> {
                // In each attempt, because the JVM keeps a soft reference while an idle thread still refers to the same
                // object.
                KARAF.emptyBoundedCaches();
                assertThat(KARAF.jcmd("GC.class_histogram").lines())
                        .filteredOn(line -> line.contains("org.apache.qpid."))
                        .isEmpty();
            });
        } catch (ConditionTimeoutException e) {
            Path dump = Path.of("target/jms-class-loaders.hprof").toAbsolutePath();
            Files.deleteIfExists(dump);
            throw new AssertionError("a class loader is retained. " + KARAF.jcmd("GC.heap_dump " + dump), e);
        }
    }
}
