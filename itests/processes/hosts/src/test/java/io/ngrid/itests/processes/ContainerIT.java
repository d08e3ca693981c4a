package io.ngrid.itests.processes;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.processes.ReadOnlyInstallation.Run;
import io.ngrid.testkit.Ports;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The distribution as containers run it: read-only, not as root, and configured by the variables of the shipped files. */
@EnabledOnOs(OS.LINUX)
@Tag("hosts")
class ContainerIT {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final String FAST_START = "-Xmx192m " + QuickJvm.OPTIONS;
    private static final String PASSWORD = "s3cret$=#&'\"";
    private static final int EX_CONFIG = 78;

    @RegisterExtension
    final ReadOnlyInstallation installation = new ReadOnlyInstallation();

    /** The short form of the next test. */
    @Test
    void onePodServesAndStopsOnSigterm() throws Exception {
        Pod pod = new Pod(0, Ports.free(1)[0]);
        pod.variables.remove("NGRID_PEERS");
        pod.useTheTestPassword();
        mountSecret(createCertificates(List.of(pod)).resolve("first"));
        pod.resolve(List.of(pod));

        pod.start();

        await().atMost(LONG).ignoreExceptions().until(() -> pod.probe("readinessProbe") == 200);
        pod.awaitShell("ngrid:queue-list", "orders");
        assertThat(pod.shell("ngrid:queue-offer orders kept")).contains("offered");
        pod.stop();
        assertThat(pod.script("ngrid-run", "ngrid-verify").exits(0)).contains("verify: OK");
    }

    @Test
    void statefulSetSurvivesTheReplacementOfItsLeader() throws Exception {
        int port = Ports.free(1)[0];
        List<Pod> pods = List.of(new Pod(0, port), new Pod(1, port), new Pod(2, port));
        Pod withPassword = pods.get(0);
        Pod client = pods.get(1);
        Pod leader = pods.get(2);
        withPassword.variables.put("NGRID_ADMIN_PASSWORD", PASSWORD);
        withPassword.variables.put("NGRID_JMX_HOST", "127.0.0.2");
        client.useTheTestPassword();
        Path users = Files.writeString(
                installation.directory().resolve("users"), "shop = secret,_g_:shops\n_g_\\:shops = manager");
        installation.shareWithGroup(users);
        client.variables.putAll(Map.of("NGRID_USERS_FILE", users.toString(), "NGRID_FEATURES", "ngrid-jms"));
        client.variables.put("NGRID_CONSOLE_HOSTS", "ngrid.example.com, other.example.com");
        leader.variables.put("NGRID_HANDBACK", "off");
        leader.variables.put("NGRID_MAP_PRICES_NAME", "eu.prices");
        leader.variables.put("NGRID_MAP_PRICES_VALUE_CODEC", "bytes");
        Path certificates = createCertificates(pods);
        mountSecret(certificates.resolve("first"));

        // At first each pod resolves only its own name.
        for (Pod pod : pods) {
            pod.resolve(List.of(pod));
            pod.start();
        }
        for (Pod pod : pods) {
            pod.awaitLog("tls=loaded", 1);
        }
        client.awaitShell("ngrid:status", "FORMING");
        assertThat(client.script("ngrid-check", "--ready").exits(1))
                .contains("FAIL state FORMING")
                .doesNotContain("deadletters");
        await().atMost(LONG).ignoreExceptions().until(() -> client.probe("startupProbe") == 200);
        assertThat(client.probe("livenessProbe")).isEqualTo(200);
        assertThat(client.probe("readinessProbe")).isEqualTo(503);
        assertThat(client.shell("system:property ngrid.console.remote")).contains("false");
        assertThat(client.shell("system:property ngrid.console.hosts")).contains("ngrid.example.com, other");
        for (Pod pod : pods) {
            pod.resolve(pods);
        }
        client.awaitShell("ngrid:check", "OK   leader ngrid-2", "3 of 3 voters heard");
        client.awaitShell("ngrid:queue-list; ngrid:map-list", "orders", "eu.prices");
        assertThat(client.shell("ngrid:queue-offer orders kept")).contains("offered");
        assertThat(client.shell("ngrid:release-install --force next.kar")).contains("ngrid-run would revert");
        await().atMost(LONG).until(() -> client.probe("readinessProbe") == 200);
        await().atMost(LONG)
                .until(() -> Loopback.get(client.ports[3], "/ngrid-metrics/metrics")
                        .body()
                        .contains("ngrid_certificate_expiry_timestamp_seconds "));
        client.awaitShell("service:list ConnectionFactory", "javax.jms.ConnectionFactory");
        client.sendOverTls(certificates.resolve("first/trusted.pem"), "encrypted");
        mountSecret(certificates.resolve("renewed"));

        // JMX starts independently of the node.
        await().atMost(LONG)
                .ignoreExceptions()
                .until(() -> withPassword.readJmx(PASSWORD, "State").equals("FOLLOWER"));
        await().atMost(LONG)
                .untilAsserted(() -> assertThatThrownBy(() -> leader.readJmx("karaf", "State"))
                        .isInstanceOf(SecurityException.class));
        for (String file : List.of("cmdline", "environ")) {
            assertThat(Path.of("/proc/" + withPassword.run.process().pid(), file))
                    .content()
                    .contains("karaf")
                    .doesNotContain(PASSWORD);
        }
        assertThat(leader.script("ngrid-run").exits(1)).contains("stop the node that uses this directory");

        await().atMost(LONG)
                .untilAsserted(() ->
                        assertThat(leader.script("ngrid-check").exits(0)).contains("OK   state LEADER", Image.HEALTHY));
        leader.stop();
        await().atMost(LONG)
                .until(() -> (client.run.output() + withPassword.run.output())
                        .contains("received a leadership transfer by=ngrid-2"));
        assertThat(client.shell("ngrid:queue-offer orders missed")).contains("offered");
        assertThat(leader.script("ngrid-check", "state").exits(1))
                .contains("cannot log in to the shell of " + leader.volume);
        assertThat(leader.script("ngrid-verify").exits(0)).contains("verify: OK");
        assertThat(leader.script("ngrid-export").exits(0)).contains("kept").doesNotContain("missed");

        // The new pod has the old volume, but another image, another address and other variables.
        String hostKey = Files.readString(leader.volume.resolve("host.key"));
        renameShellBundle("Shell of the new image");
        leader.variables.keySet().removeIf(name -> name.startsWith("NGRID_MAP_") || name.equals("NGRID_HANDBACK"));
        leader.useTheTestPassword();
        leader.address = "127.0.0.20";
        client.resolve(pods);
        withPassword.resolve(pods);
        // It cannot resolve its peers, so they have to find its new address.
        leader.resolve(List.of(leader));
        leader.start();
        leader.awaitShell("ngrid:check", "OK   state", "3 of 3 voters heard");
        leader.resolve(pods);
        leader.awaitShell("ngrid:check --ready", "OK   catchup");
        leader.awaitShell("ngrid:check --may-stop", "OK   stop");
        assertThat(leader.script("ngrid-check", "--may-stop").exits(0)).contains("OK   stop");
        assertThat(leader.shell("ngrid:queue-browse orders")).contains("kept", "encrypted", "missed");
        assertThat(leader.shell("bundle:list")).contains("Shell of the new image");
        assertThat(leader.shell("config:list '(service.pid=io.ngrid.*)'"))
                .contains("handback = auto")
                .doesNotContain("eu.prices");
        assertThat(leader.volume.resolve("host.key")).hasContent(hostKey);
        client.awaitLog("tls=loaded", 2);

        Path backup = client.volume.resolve("backup");
        client.shell("ngrid:backup " + backup);
        for (Pod pod : pods) {
            pod.run.process().destroy();
        }
        for (Pod pod : pods) {
            assertThat(pod.run.exits(0)).doesNotContain(PASSWORD, "Permission denied", "Unable to", "\u001b[9");
        }

        // The procedure of docs/operate/restore-cluster.md. The backup is on a volume that no new pod uses.
        for (Pod pod : pods) {
            pod.variables.put("KARAF_BASE", volume("new-" + pod.name).toString());
        }
        List<String> job = new DeploymentFiles(installation.home()).restoreArguments();
        assertThat(job).hasSize(4);
        assertThat(installation
                        .start(
                                Map.of("KARAF_BASE", volume("new-ngrid-0").toString()),
                                "ngrid-run",
                                job.get(0),
                                job.get(1),
                                job.get(2),
                                backup.toString())
                        .exits(0))
                .contains("restore: OK", "ngrid-0");
        for (Pod pod : pods) {
            pod.start();
        }
        client.awaitShell("ngrid:check", "OK   writes", "3 of 3 voters heard");
        assertThat(client.shell("ngrid:queue-browse orders")).contains("kept", "encrypted", "missed");
    }

    @Test
    void composeFileAndSystemdUnitHaveValidVariablesAndTheSameEntryPoint() throws Exception {
        DeploymentFiles files = new DeploymentFiles(installation.home());
        assertThat(files.text("Dockerfile"))
                .contains("ENTRYPOINT [\"/opt/ngrid/bin/ngrid-run\"]", "ENV KARAF_BASE=/var/lib/ngrid\n")
                .contains("COPY deploy /opt/ngrid/deploy\n", "COPY etc /opt/ngrid/etc\n");
        assertThat(files.text("ngrid.service"))
                .contains(
                        "ExecStart=/opt/ngrid/bin/ngrid-run\n",
                        "KARAF_BASE=/var/lib/ngrid\n",
                        "After=network-online.target time-sync.target\n",
                        "RestartPreventExitStatus=" + EX_CONFIG);
        assertThat(files.text("kubernetes.yaml"))
                .contains(
                        "mountPath: /var/lib/ngrid\n",
                        "containerPort: 8181\n",
                        "mountPath: /etc/ngrid/admin\n",
                        "type: OnDelete\n");
        assertThat(files.text("kubernetes.yaml").split("---\n"))
                .filteredOn(resource -> resource.contains("name: ngrid-amqp\n"))
                .singleElement()
                .asString()
                .contains(
                        "kind: Service\n",
                        "port: " + files.pod("ngrid-0", "test").get("NGRID_AMQP_PORT"))
                .doesNotContain("publishNotReadyAddresses", "clusterIP");
        assertThat(files.text("compose.yaml")).contains("127.0.0.1:8181" + files.probePath("readinessProbe"));
        Map<String, String> first = files.composeService("node-1");
        for (String other : List.of("node-2", "node-3")) {
            Map<String, String> expected = new HashMap<>(first);
            expected.replaceAll((name, value) -> name.equals("NGRID_PEERS") ? value : value.replace("node-1", other));
            assertThat(files.composeService(other)).isEqualTo(expected);
        }
        for (Map<String, String> variables : List.of(first, files.systemdUnit())) {
            assertThat(variables).containsKeys("NGRID_NODE_ID", "NGRID_PEERS", "NGRID_TLS_KEY", "NGRID_JAVA_OPTS");
            assertThat(variables).containsEntry("NGRID_AMQP_TLS_KEY", variables.get("NGRID_TLS_KEY"));
            assertThat(check(variables).exits(0)).isEmpty();
        }
    }

    @Test
    void eachTemplateSchedulesBackupsInADirectoryThatItCanWrite() throws Exception {
        DeploymentFiles files = new DeploymentFiles(installation.home());
        String key = "NGRID_BACKUP_DIRECTORY";
        Map<String, String> unit = files.systemdUnit();
        Map<String, String> compose = files.composeService("node-1");
        Map<String, String> pod = files.pod("kubernetes-backup-patch.yaml", "ngrid-0", "test");
        assertThat(List.of(unit, compose, pod)).allMatch(variables -> variables.containsKey("NGRID_BACKUP_CRON"));

        assertThat(files.text("ngrid.service"))
                .containsPattern(
                        "(?m)^ReadWritePaths=.*-" + Path.of(unit.get(key)).getParent() + "( |$)");
        assertThat(files.text("compose.yaml").lines().filter(line -> line.contains("volumes: [\"node-")))
                .hasSize(3)
                .allMatch(line -> line.contains("\"backups:" + compose.get(key) + "\""));
        // A new volume gets its owner from the image.
        assertThat(files.text("Dockerfile")).containsPattern("install -d -o 10001 .* " + compose.get(key) + "\n");
        for (String file : List.of("kubernetes-backup-patch.yaml", "kubernetes-restore.yaml")) {
            assertThat(files.text(file)).contains("mountPath: " + pod.get(key) + "\n", "claimName: ngrid-backup\n");
        }
        assertThat(files.text("kubernetes-backup.yaml")).contains("  name: ngrid-backup\n", "[ReadWriteMany]");
        assertThat(files.restoreArguments().get(3)).startsWith(pod.get(key) + "/");
        assertThat(check(pod).exits(0)).isEmpty();
    }

    @Test
    void wrongVariablesAreRefused() throws Exception {
        Map<String, String> wrong = Map.of(
                "KARAF_BASE", volume("node").toString(),
                "NGRID_ADMIN_PASWORD", PASSWORD,
                "NGRID_HEARTBEAT", "50",
                "NGRID_QUEUE_ORDERS_NAME", "orders",
                "NGRID_QUEUE_ORDERS_CAPCITY", "5",
                "NGRID_MAP_PRICSE_TTL", "1h");
        assertThat(installation.start(wrong, "ngrid-run").exits(EX_CONFIG))
                .contains("NGRID_ADMIN_PASWORD is not a known variable")
                .containsPattern("heartbeat = 50 is not allowed.*; check NGRID_HEARTBEAT\n")
                .containsPattern("capcity = 5 is not allowed.*; check NGRID_QUEUE_ORDERS_CAPCITY\n")
                .containsPattern("name = .* is not allowed.*; check NGRID_MAP_PRICSE_NAME\n")
                .doesNotContain(PASSWORD);
        assertThat(check(Map.of(
                                "NGRID_PEERS",
                                "a:1,\n  b:2\n",
                                "NGRID_HEARTBEAT",
                                "",
                                "NGRID_AMQP_STRICT_ACCESS",
                                "true",
                                "NGRID_BACKUP_CRON",
                                "30 2 * * *",
                                "NGRID_BACKUP_DIRECTORY",
                                "/backup"))
                        .exits(0))
                .isEmpty();

        for (Map.Entry<String, String> variable : Map.of(
                        "NGRID_SSH_PORT", "65536",
                        "NGRID_JMX_PORT", "x",
                        "NGRID_HTTP_PORT", "0",
                        "NGRID_CONSOLE_REMOTE", "yes",
                        "NGRID_FEATURES", "a/b",
                        "NGRID_SSH_HOST", "a b",
                        "NGRID_LOG_LEVEL", "INFOS",
                        "NGRID_ADMIN_PASSWORD_FILE", "missing",
                        "KARAF_ETC", "elsewhere",
                        "KARAF_BASE", "")
                .entrySet()) {
            assertThat(check(Map.ofEntries(variable)).exits(EX_CONFIG)).contains(variable.getKey());
        }
        assertThat(check(Map.of("NGRID_USERS_FILE", "missing")).exits(EX_CONFIG))
                .contains("NGRID_USERS_FILE");
        assertThat(check(Map.of("NGRID_CONSOLE_HOSTS", "https://a.example.com")).exits(EX_CONFIG))
                .contains("NGRID_CONSOLE_HOSTS", "without a scheme");
        assertThat(check(Map.of("NGRID_AMQP_PROT", "5671")).exits(EX_CONFIG))
                .contains("prot is not a setting", "check NGRID_AMQP_PROT");
        assertThat(check(Map.of("NGRID_AMQP_TLS_TRUSTED", "${env:UNSET}")).exits(EX_CONFIG))
                .contains("${env:UNSET} has no value", "check NGRID_AMQP_TLS_TRUSTED");
        assertThat(check(Map.of("NGRID_ADMIN_PASSWORD", "s3cret,admin")).exits(EX_CONFIG))
                .contains("the admin password is not allowed")
                .doesNotContain("s3cret");
        assertThat(check(Map.of("KARAF_BASE", installation.home().resolve("lib").toString()))
                        .exits(EX_CONFIG))
                .contains("is not writable");
        Path foreign = installation.writable(volume("foreign").resolve("etc"));
        assertThat(check(Map.of("KARAF_BASE", volume("foreign").toString())).exits(EX_CONFIG))
                .contains(foreign + " was not created by ngrid-run");
        Files.move(foreign, foreign.resolveSibling("etc.old"));
        check(Map.of("KARAF_BASE", volume("foreign").toString())).exits(0);
    }

    @Test
    void keysOfATrialReachNeitherTheImageNorTheNode() throws Exception {
        Path etc = installation.home().resolve("etc");
        installation.unprotect();
        Files.createDirectory(etc.resolve("tls"));
        for (String key : List.of("host.key", "host.key.pub", "tls/key.pem")) {
            Files.setPosixFilePermissions(Files.writeString(etc.resolve(key), "secret"), Set.of());
        }
        assertThat(Image.files(installation.home())).noneMatch(file -> file.matches("etc/(host|tls).*"));

        assertThat(check(Map.of()).exits(EX_CONFIG)).contains("cannot read " + etc.resolve("tls"), "move it out");
        Files.move(etc.resolve("tls"), installation.directory().resolve("tls"));
        assertThat(check(Map.of()).exits(0)).isEmpty();
        assertThat(volume("node").resolve("etc")).isDirectoryNotContaining("glob:**/host.key*");
    }

    /** A script stands for the versions that this machine may not have. */
    @Test
    void anUnusableJdkIsExplainedBeforeAnythingChanges() throws Exception {
        Path jdk = installation.directory().resolve("jdk");
        Path java = Files.createDirectories(jdk.resolve("bin")).resolve("java");
        Map<String, String> variables = Map.of("JAVA_HOME", jdk.toString());
        assertThat(check(variables).exits(EX_CONFIG)).contains(java + " does not run", "set JAVA_HOME");

        for (Map.Entry<String, String> version : Map.of(
                        "java version \"1.8.0_402\"", "is Java 8, which is too old",
                        "openjdk full version \"17.0.15+6\"", "is Java 17, which is too old",
                        "Picked up JAVA_TOOL_OPTIONS: -Xmx1g\nopenjdk version \"24-ea\"",
                                "is Java 24, which is too old",
                        "", "reports no Java version")
                .entrySet()) {
            Files.writeString(java, "#!/bin/sh\necho '" + version.getKey() + "' >&2\n");
            assertThat(java.toFile().setExecutable(true)).isTrue();
            installation.shareWithGroup(jdk);
            assertThat(check(variables).exits(EX_CONFIG))
                    .contains(java + " " + version.getValue(), "version 25 or later");
        }
        assertThat(volume("node")).isEmptyDirectory();
    }

    @Test
    void aPrivateFileOfUsersIsReplacedUnlessItWasEdited() throws Exception {
        Path users = installation.home().resolve("etc/users.properties");
        check(Map.of()).exits(0);
        String afterATrial = Files.readString(volume("node").resolve("etc/users.properties"));
        installation.unprotect();
        Files.setPosixFilePermissions(Files.writeString(users, afterATrial), Set.of());

        assertThat(check(Map.of()).exits(0)).isEmpty();
        assertThat(volume("node").resolve("etc/users.properties"))
                .content()
                .containsPattern("\nkaraf = generated-[0-9a-f]{32},")
                .isNotEqualTo(afterATrial);

        installation.unprotect();
        Files.setPosixFilePermissions(Files.writeString(users, afterATrial + "alice = secret,viewer\n"), Set.of());
        assertThat(check(Map.of()).exits(EX_CONFIG)).contains("cannot read " + users, "mode 640");
        installation.shareWithGroup(users);
        check(Map.of()).exits(0);
        assertThat(volume("node").resolve("etc/users.properties")).content().contains("alice");
    }

    @Test
    void aVolumeOfAnotherUserIsExplained() throws Exception {
        check(Map.of()).exits(0);
        installation.writable(volume("node").resolve("ngrid"));
        for (String name : List.of("ngrid-run.lock", "etc", "data", "ngrid")) {
            Path file = volume("node").resolve(name);
            Set<PosixFilePermission> own = Files.getPosixFilePermissions(file);
            Files.setPosixFilePermissions(file, Set.of());
            assertThat(check(Map.of()).exits(EX_CONFIG)).contains("cannot use " + file + ",", "chown -R");
            Files.setPosixFilePermissions(file, own);
        }
        check(Map.of()).exits(0);
    }

    /** No node is started, because tests listen only on loopback. */
    @Test
    void jmxOnAllAddressesAdvertisesOneOfThem() throws Exception {
        Path properties = volume("node").resolve("etc/system.properties");
        check(Map.of("NGRID_JMX_HOST", "0.0.0.0", "NGRID_HOST", "node-1", "NGRID_INSECURE", "true"))
                .exits(0);
        assertThat(properties).content().contains("\njava.rmi.server.hostname = node-1\n");
        check(Map.of("NGRID_JMX_HOST", "0.0.0.0")).exits(0);
        assertThat(properties).content().containsPattern("\njava.rmi.server.hostname = [1-9][0-9.]+\n");
    }

    @Test
    void karafBootsAndUpgradesTheFeatureWithReadOnlyBin() throws Exception {
        Path home = installation.home();
        int[] ports = Ports.free(4);
        installation.unprotect();
        KarafInstance instance = new KarafInstance(home, home, "node-1", ports[0], ports[1], ports[2]);
        instance.edit("org.apache.karaf.shell.cfg", Map.of("hostKey", "${karaf.data}/host.key"));
        instance.setPassword("karaf"); // a read-only etc cannot receive a generated one
        Cleanup.delete(home.resolve("data"));
        installation.protect();
        installation.writable(home);
        Map<String, String> variables =
                Map.of("KARAF_EXEC", "exec", "EXTRA_JAVA_OPTS", FAST_START, "IO_NGRID_NODE_PORT", "" + ports[3]);
        Run karaf = installation.start(variables, "karaf", "run");
        await().atMost(LONG)
                .until(() -> KarafShell.run(ports[2], "ngrid:status").contains("LEADER"));

        assertThat(KarafShell.run(ports[2], "bundle:list -s"))
                .as("the distribution opens no AMQP port by itself")
                .contains("io.ngrid.node")
                .doesNotContain("io.ngrid.amqp");

        String features = Files.readString(artifact("ngrid-features", "-features.xml"))
                .replaceFirst("name=\"ngrid-[0-9][^\"]*\"", "name=\"ngrid-next\"")
                .replaceFirst("(<feature name=\"ngrid\"[^>]* version=)\"[^\"]*\"", "$1\"99.0.0\"");
        Path next = Files.writeString(installation.directory().resolve("next.xml"), features);
        installation.shareWithGroup(next);
        Path script = Files.writeString(home.resolve("data/bin/ngrid-verify"), "old");
        assertThat(KarafShell.run(ports[2], "feature:repo-add file:" + next + "; feature:install -u ngrid/99.0.0"))
                .doesNotContain("Error");
        assertThat(script).hasSameTextualContentAs(home.resolve("bin/ngrid-verify"));
        await().atMost(LONG)
                .until(() -> KarafShell.run(ports[2], "ngrid:status").contains("LEADER"));
        karaf.process().destroy();
        karaf.exits(0);
    }

    private Run check(Map<String, String> variables) throws IOException {
        Map<String, String> all =
                new HashMap<>(Map.of("KARAF_BASE", volume("node").toString()));
        all.putAll(variables);
        return installation.start(all, "ngrid-run", "--check");
    }

    private Path volume(String name) throws IOException {
        return installation.writable(installation.directory().resolve(name));
    }

    private Path artifact(String name, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(installation.home().resolve("system/io/ngrid/" + name))) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Changes a bundle but not its version, so Karaf's bundle cache would keep the old content. */
    private void renameShellBundle(String name) throws IOException {
        installation.unprotect();
        try (FileSystem jar = FileSystems.newFileSystem(artifact("ngrid-shell", ".jar"))) {
            Path manifest = jar.getPath("META-INF/MANIFEST.MF");
            Files.writeString(manifest, Files.readString(manifest).replaceFirst("(Bundle-Name: ).*", "$1" + name));
        }
        installation.protect();
    }

    /** Two certificates of one authority, each for all pods. */
    private Path createCertificates(List<Pod> pods) throws IOException, InterruptedException {
        String hosts = pods.stream().map(Pod::host).collect(Collectors.joining(","));
        Path certificates = volume("certificates");
        installation
                .start(Map.of(), "ngrid-tls-init", certificates.toString(), "first@" + hosts, "renewed@" + hosts)
                .exits(0);
        return certificates;
    }

    /** As the kubelet does: each file is a link into {@code ..data}, which is a link that an update replaces. */
    private void mountSecret(Path certificate) throws IOException {
        Path secret = Files.createDirectories(installation.directory().resolve("secret"));
        Path version = Files.createDirectory(secret.resolve(".." + certificate.getFileName()));
        Map<String, String> files = Map.of("tls.crt", "certificate.pem", "tls.key", "key.pem", "ca.crt", "trusted.pem");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.copy(certificate.resolve(file.getValue()), version.resolve(file.getKey()));
            if (!Files.isSymbolicLink(secret.resolve(file.getKey()))) {
                Files.createSymbolicLink(secret.resolve(file.getKey()), Path.of("..data", file.getKey()));
            }
        }
        installation.shareWithGroup(secret);
        Path link = Files.createSymbolicLink(secret.resolve("..data_tmp"), version.getFileName());
        Files.move(link, secret.resolve("..data"), ATOMIC_MOVE);
    }

    /** A pod of the StatefulSet, with a dedicated loopback address and a hosts file in place of DNS. */
    private final class Pod {
        final Map<String, String> variables;
        final Path volume;
        private final String name;
        private final Path hosts;
        private final int[] ports = Ports.free(5);
        String address;
        Run run;

        Pod(int ordinal, int port) throws IOException {
            name = "ngrid-" + ordinal;
            address = "127.0.0.1" + ordinal;
            volume = volume(name);
            hosts = installation.directory().resolve(name + ".hosts");
            variables = new DeploymentFiles(installation.home()).pod(name, "test");
            String secret = installation.directory().resolve("secret").toString();
            variables.replaceAll(
                    (key, value) -> value.replace(":7400", ":" + port).replace("/etc/ngrid/tls", secret));
            variables.merge("NGRID_JAVA_OPTS", " " + FAST_START + " -Djdk.net.hosts.file=" + hosts, String::concat);
            variables.putAll(Map.of(
                    "KARAF_BASE", volume.toString(),
                    "NGRID_PORT", "" + port,
                    "NGRID_ELECTION_TIMEOUT", "2s",
                    "NGRID_HTTP_HOST", "127.0.0.1",
                    "NGRID_HTTP_PORT", "" + ports[3],
                    "NGRID_SSH_PORT", "" + ports[0],
                    "NGRID_JMX_PORT", "" + ports[1],
                    "NGRID_JMX_SERVER_PORT", "" + ports[2]));
            assertThat(variables.remove("NGRID_ADMIN_PASSWORD_FILE")).isEqualTo("/etc/ngrid/admin/password");
            assertThat(variables.put("NGRID_AMQP_HOST", "127.0.0.1")).isEqualTo("0.0.0.0");
            assertThat(variables.put("NGRID_AMQP_PORT", "" + ports[4])).isEqualTo("5671");
        }

        /** The status of a probe of the StatefulSet. */
        int probe(String probe) throws IOException, InterruptedException {
            return Loopback.get(ports[3], new DeploymentFiles(installation.home()).probePath(probe))
                    .statusCode();
        }

        /** Sends to the queue orders. The host name is not verified, because only the pods can resolve it. */
        void sendOverTls(Path trusted, String text) throws IOException, GeneralSecurityException {
            KeyStore authorities = KeyStore.getInstance("PKCS12");
            authorities.load(null, null);
            try (InputStream pem = Files.newInputStream(trusted)) {
                authorities.setCertificateEntry(
                        "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(authorities);
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagers(), null);
            JmsConnectionFactory factory =
                    new JmsConnectionFactory("amqps://127.0.0.1:" + ports[4] + "?transport.verifyHost=false");
            factory.setSslContext(tls);
            try (JMSContext jms = factory.createContext("shop", "secret")) {
                jms.createProducer().send(jms.createQueue("orders"), text);
            }
        }

        String host() {
            return variables.get("NGRID_HOST");
        }

        /** The password that {@link KarafShell} logs in with. */
        void useTheTestPassword() throws IOException {
            Path file = Files.writeString(installation.directory().resolve(name + ".password"), "karaf\n");
            installation.shareWithGroup(file);
            variables.put("NGRID_ADMIN_PASSWORD_FILE", file.toString());
        }

        void resolve(List<Pod> pods) throws IOException {
            List<String> lines = new ArrayList<>();
            lines.add("127.0.0.1 localhost "
                    + Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
            pods.forEach(pod -> lines.add(pod.address + " " + pod.host()));
            Path next = Files.write(hosts.resolveSibling("next.hosts"), lines);
            installation.shareWithGroup(next);
            Files.move(next, hosts, ATOMIC_MOVE);
        }

        Run script(String script, String... arguments) throws IOException {
            return installation.start(variables, script, arguments);
        }

        void start() throws IOException {
            run = script("ngrid-run");
        }

        /** Sends SIGTERM. */
        void stop() throws IOException, InterruptedException {
            run.process().destroy();
            run.exits(0);
        }

        String shell(String command) throws IOException {
            return KarafShell.run(ports[0], command);
        }

        void awaitShell(String command, String... expected) {
            await().atMost(LONG)
                    .pollInterval(Duration.ofMillis(500))
                    .failFast(() -> !run.process().isAlive())
                    .untilAsserted(() -> assertThat(shell(command)).contains(expected));
        }

        void awaitLog(String text, int times) {
            Pattern pattern = Pattern.compile(Pattern.quote(text));
            await(name + " logs " + text)
                    .atMost(LONG)
                    .failFast(() -> !run.process().isAlive())
                    .until(() -> pattern.matcher(run.output()).results().count() >= times);
        }

        @SuppressWarnings("BanJNDI") // a loopback address
        Object readJmx(String password, String attribute) throws IOException, JMException {
            String server = variables.getOrDefault("NGRID_JMX_HOST", "127.0.0.1") + ":" + ports[1];
            try (JMXConnector connector = JMXConnectorFactory.connect(
                    new JMXServiceURL("service:jmx:rmi:///jndi/rmi://" + server + "/karaf-root"),
                    Map.of(JMXConnector.CREDENTIALS, new String[] {"karaf", password}))) {
                return connector
                        .getMBeanServerConnection()
                        .getAttribute(new ObjectName("io.ngrid:type=Node,node=" + name), attribute);
            }
        }
    }
}
