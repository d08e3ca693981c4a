package io.ngrid.itests.karaf;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import org.apache.karaf.itests.KarafTestSupport;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.ops4j.pax.exam.Configuration;
import org.ops4j.pax.exam.Option;
import org.ops4j.pax.exam.junit.PaxExam;
import org.ops4j.pax.exam.spi.reactors.ExamReactorStrategy;
import org.ops4j.pax.exam.spi.reactors.PerSuite;

/** Only an admin can stop or reconfigure the node through Karaf's own commands and MBeans. */
@RunWith(PaxExam.class)
@ExamReactorStrategy(PerSuite.class)
public class RolesCase extends KarafTestSupport {
    /** The system property with the root of the repository. */
    static final String SOURCES = "ngrid.sources";

    /** Karaf hides a command of which no form is allowed. */
    private static final Pattern REFUSAL = Pattern.compile("Insufficient credentials|Command not found: \\w+:");

    private static final Pattern DOCUMENTED_FILE = Pattern.compile("(?m)^# etc/(\\S+)\n((?:[^`\n].*\n)+)");
    private static final String STRING = String.class.getName();

    {
        retry = new Retry(false); // do not retry a failed test
    }

    @Override
    @Configuration
    public Option[] config() {
        return Containers.assembly(super.config());
    }

    private Ssh shell(String... roles) throws Exception {
        return new Ssh(Integer.parseInt(getSshPort()), User.create(roles));
    }

    /** The arguments select nothing that matters, so a failure here leaves the container usable. */
    @Test
    public void aManagerCannotChangeTheContainer() throws Exception {
        Ssh manager = shell("manager", "viewer", "ssh");
        Set<String> allowed = new TreeSet<>();
        for (String command : List.of(
                "scr:disable none",
                "disable none",
                "scr:enable none",
                "config:edit \"(cluster=ngrid)\"",
                "config:edit --factory --alias none io.ngrid.queue",
                "config:property-set --pid none key value",
                "config:property-append --pid none key value",
                "config:property-delete --pid none key",
                "config:property-get --pid none key", // it writes etc/none.cfg
                "config:update",
                "config:meta -c none",
                "config:install file:none none.cfg",
                "cm:getConfiguration none",
                "bundle:stop none",
                "bundle:restart none",
                "bundle:refresh none",
                "bundle:update none",
                "bundle:uninstall none",
                "bundle:start-level none 200",
                "feature:repo-remove -u none",
                "feature:requirement-remove none",
                "feature:stop none",
                "kar:uninstall none",
                "system:start-level \u0661\u0660\u0660", // 100 in digits that Karaf's default rule does not expect
                "jaas:sudo --help",
                "dev:dump-create --help",
                "ssh:sshd --help",
                "echo ($.context bundle)",
                "echo text > data/redirected",
                "cat etc/users.properties",
                "try { cat etc/users.properties } catch { echo $exception }",
                "grep karaf etc/users.properties",
                "grep -v -e -i etc/users.properties",
                "echo $(<etc/users.properties)",
                "wc -l etc/users.properties")) {
            if (!REFUSAL.matcher(manager.output(command)).find()) {
                allowed.add(command);
            }
        }
        assertEquals(Set.of(), allowed);
    }

    @Test
    public void aViewerInspectsTheContainer() throws Exception {
        Ssh viewer = shell("viewer", "ssh");
        assertContains("NodeRunner", viewer.output("scr:list | grep io.ngrid.node"));
        assertContains("io.ngrid.node", viewer.output("bundle:list -s | grep -i NGRID"));
        assertContains("ngrid-core", viewer.output("feature:list | grep ngrid"));
        assertContains("ngrid:status", viewer.output("*:help"));
        assertEquals("1", viewer.output("log:get | grep -c INFO | wc -l").strip());
    }

    @Test
    public void onlyAnAdminReadsConfigurations() throws Exception {
        User manager = User.create("manager", "viewer", "ssh");
        Ssh shell = new Ssh(Integer.parseInt(getSshPort()), manager);
        for (String command : List.of(
                "config:list",
                "config:property-list --pid io.ngrid.node",
                "scr:info io.ngrid.node.osgi.NodeRunner",
                "service:list",
                "bundle:services -p io.ngrid.node",
                "feature:info --xml ngrid")) {
            assertTrue(command, REFUSAL.matcher(shell.output(command)).find());
        }
        assertContains("cluster = ngrid", new Ssh(getSshPort()).output("config:property-list --pid io.ngrid.node"));

        try (JMXConnector connector = manager.connect(getJmxServiceUrl())) {
            MBeanServerConnection server = connector.getMBeanServerConnection();
            Set<String> readable = new TreeSet<>();
            for (ObjectName name : server.queryNames(null, null)) {
                if (name.getDomain().matches("org\\.apache\\.karaf|osgi\\..*") && hasReadableMember(server, name)) {
                    readable.add(name.getDomain() + ":" + name.getKeyProperty("type"));
                }
            }
            assertEquals(Set.of("org.apache.karaf:bundle", "org.apache.karaf:security"), readable);
        }
    }

    private static boolean hasReadableMember(MBeanServerConnection server, ObjectName name) throws Exception {
        for (MBeanOperationInfo operation : server.getMBeanInfo(name).getOperations()) {
            if (canInvoke(server, name, operation)) {
                return true;
            }
        }
        for (MBeanAttributeInfo attribute : server.getMBeanInfo(name).getAttributes()) {
            String getter = (attribute.isIs() ? "is" : "get") + attribute.getName();
            if (canInvoke(server, name, new MBeanOperationInfo(getter, "", null, "", MBeanOperationInfo.INFO))) {
                return true;
            }
        }
        return false;
    }

    @Test
    public void everyRoleLogsInWithoutAnErrorAndGetsHelp() throws Exception {
        for (Ssh user : List.of(shell("viewer", "ssh"), new Ssh(getSshPort()))) {
            LogTail log = new LogTail();
            String shown = user.type("xterm-256color");
            assertFalse(shown, Pattern.compile("Error|usage:").matcher(shown).find());
            assertContains("ngrid:check", user.output("help"));
            assertEquals(List.of(), log.errors());
        }
    }

    @Test
    public void aViewerReadsElementsButCannotChangeThem() throws Exception {
        Ssh viewer = shell("viewer", "ssh");
        viewer.succeed(
                "ngrid:findings; ngrid:node-stats; ngrid:consumer-list; ngrid:event-list; ngrid:element-list default");
        viewer.succeed("ngrid:element-search default none; ngrid:cause-list default");
        for (String command : List.of(
                "queue-pause none",
                "queue-resume none",
                "element-retry none 1",
                "element-deliver none 1",
                "element-move none 1 none",
                "element-retry-all --force none",
                "element-move-all --confirm 1 --to none none text",
                "element-delete-all --force none text",
                "element-delete --force none 1")) {
            assertTrue(
                    command, REFUSAL.matcher(viewer.output("ngrid:" + command)).find());
        }
    }

    @Test
    public void anAdminStillChangesTheContainer() throws Exception {
        Ssh admin = new Ssh(getSshPort());
        for (String command : List.of(
                "scr:enable io.ngrid.node.osgi.NodeRunner",
                "config:edit \"(cluster=ngrid)\"; config:cancel",
                "bundle:start io.ngrid.node",
                "echo ($.context bundle)")) {
            assertFalse(
                    command,
                    REFUSAL.matcher(String.join("\n", admin.succeed(command))).find());
        }
    }

    @Test
    public void aManagerOnlyReadsTheMBeansOfTheContainer() throws Exception {
        try (JMXConnector connector = User.create("manager", "viewer").connect(getJmxServiceUrl())) {
            MBeanServerConnection server = connector.getMBeanServerConnection();
            Set<String> allowed = new TreeSet<>();
            for (ObjectName name : server.queryNames(null, null)) {
                if (name.getDomain().equals("io.ngrid")) {
                    continue;
                }
                for (MBeanOperationInfo operation : server.getMBeanInfo(name).getOperations()) {
                    if (!operation.getName().matches("(get|list|is)[A-Z].*") && canInvoke(server, name, operation)) {
                        allowed.add(operation.getName());
                    }
                }
            }
            assertEquals(Set.of("canInvoke", "gc"), allowed);

            ObjectName config = new ObjectName("org.apache.karaf:type=config,name=root");
            assertThrows(
                    SecurityException.class,
                    () -> server.invoke(config, "delete", new Object[] {"none"}, new String[] {STRING}));
        }
    }

    private static boolean canInvoke(MBeanServerConnection server, ObjectName name, MBeanOperationInfo operation)
            throws Exception {
        String[] signature = Arrays.stream(operation.getSignature())
                .map(MBeanParameterInfo::getType)
                .toArray(String[]::new);
        return (Boolean) server.invoke(
                new ObjectName("org.apache.karaf:type=security,area=jmx,name=root"),
                "canInvoke",
                new Object[] {name.toString(), operation.getName(), signature},
                new String[] {STRING, STRING, String[].class.getName()});
    }

    @Test
    public void documentedRulesMatchDistribution() throws IOException {
        Path sources = Path.of(System.getProperty(SOURCES));
        Map<String, Properties> documented = new TreeMap<>();
        Matcher block = DOCUMENTED_FILE.matcher(Files.readString(sources.resolve("docs/operate/stock-karaf.md")));
        while (block.find()) {
            documented.put(block.group(1), parse(block.group(2)));
        }

        for (Map.Entry<String, Properties> file : documented.entrySet()) {
            Properties shipped = etc(file.getKey());
            if (!file.getKey().contains(".acl.")) {
                shipped.keySet().retainAll(file.getValue().keySet());
            }
            assertEquals(file.getKey(), file.getValue(), shipped);
        }
        try (Stream<Path> files = Files.list(sources.resolve("karaf-assembly/src/main/resources/etc"))) {
            files.map(file -> file.getFileName().toString())
                    .filter(name -> name.contains(".acl."))
                    .forEach(name -> assertTrue(name + " is documented", documented.containsKey(name)));
        }
        assertTrue(documented.keySet().containsAll(Set.of("system.properties", "org.apache.karaf.shell.cfg")));
    }

    private static Properties etc(String name) throws IOException {
        return parse(Files.readString(Path.of(System.getProperty("karaf.etc"), name)));
    }

    private static Properties parse(String text) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        return properties;
    }
}
