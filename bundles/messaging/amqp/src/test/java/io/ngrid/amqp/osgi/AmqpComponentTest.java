package io.ngrid.amqp.osgi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.Permission;
import io.ngrid.testkit.OpensslFiles;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;

/** A local login is valid for one start of the server, so an unchanged one shows that no client was disconnected. */
class AmqpComponentTest {
    private static final String NO_ROLE = "none of the roles";
    private static final Set<String> ADMIN = Set.of("admin");

    private final int port = Ports.free(1)[0];
    private final Map<Class<?>, Object> services = new HashMap<>();
    private AmqpComponent component = newComponent();
    private int announcements;
    private URI firstLogin;

    private AmqpComponent newComponent() {
        return new AmqpComponent(context(), fake(ConfigurationAdmin.class, (_, _, _) -> new Configuration[0]));
    }

    private BundleContext context() {
        Object reference = fake(ServiceReference.class, (proxy, method, arguments) -> new Bundle[1]);
        Object registration = fake(ServiceRegistration.class, (proxy, method, arguments) -> {
            announcements += method.getName().equals("setProperties") ? 1 : 0;
            return reference;
        });
        return fake(BundleContext.class, (proxy, method, arguments) -> {
            services.put(arguments[1].getClass(), arguments[1]);
            return registration;
        });
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private ConfiguredGateway gateway() {
        return (ConfiguredGateway) services.get(ConfiguredGateway.class);
    }

    private URI logIn(Set<String> roles) {
        return ((LocalLogins) services.get(LocalLogins.class)).apply(roles);
    }

    private void configure(Map<String, String> changes) {
        Map<String, String> file =
                new HashMap<>(Map.of("service.pid", AmqpFile.PID, "port", "" + port, "role.admin.send", "*"));
        file.putAll(changes);
        component.updated(FrameworkUtil.asDictionary(file));
    }

    private void assertRefused(String cause) throws IOException {
        assertThat(gateway().problem().orElseThrow())
                .contains("is not applied", cause)
                .doesNotContain("keeps trying");
        assertThat(gateway().endpoint()).isEqualTo("127.0.0.1:" + port);
        new Socket(InetAddress.getLoopbackAddress(), port).close();
    }

    @BeforeEach
    void start() {
        configure(Map.of());
        firstLogin = logIn(ADMIN);
    }

    @AfterEach
    void stop() {
        component.deactivate();
    }

    @Test
    void aFileThatIsReadWhileItIsSavedChangesNothing() throws IOException {
        component.updated(FrameworkUtil.asDictionary(Map.of("service.pid", AmqpFile.PID)));

        assertRefused("it has no keys");
        assertThat(logIn(ADMIN)).isEqualTo(firstLogin);
    }

    @Test
    void anInvalidHostDisconnectsNoClient() throws IOException {
        configure(Map.of("host", "[127.0.0.1]"));

        assertRefused("[127.0.0.1]");
        assertThat(logIn(ADMIN)).isEqualTo(firstLogin);
    }

    @Test
    void aBusyPortDisconnectsNoClient() throws IOException {
        try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            configure(Map.of("port", "" + busy.getLocalPort()));

            assertRefused("port " + busy.getLocalPort());
        }
        assertThat(logIn(ADMIN)).isEqualTo(firstLogin);
    }

    @Test
    void anUnusableCertificateDisconnectsNoClient(@TempDir Path etc) throws IOException {
        configure(Map.of(
                "tls.certificate",
                Files.writeString(etc.resolve("bad.pem"), "text").toString()));

        assertRefused("bad.pem");
        assertThat(logIn(ADMIN)).isEqualTo(firstLogin);
    }

    @Test
    void anExpiredCertificateDisconnectsNoClient(@TempDir Path etc) throws IOException {
        configure(Map.of(
                "tls.certificate",
                Files.write(etc.resolve("old.pem"), OpensslFiles.read("expired.crt"))
                        .toString(),
                "tls.key",
                Files.write(etc.resolve("key.pem"), OpensslFiles.read("ec.key")).toString()));

        assertRefused("has expired");
        assertThat(logIn(ADMIN)).isEqualTo(firstLogin);
    }

    @Test
    @EnabledOnOs(OS.LINUX) // other systems have only one loopback address
    void theSamePortBeingBusyOnTheNewHostRestoresTheServer() throws IOException {
        try (ServerSocket busy = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.2"))) {
            configure(Map.of("host", busy.getInetAddress().getHostAddress()));

            assertRefused("127.0.0.2");
        }
    }

    @Test
    void anUnsetVariableInPlaceOfAnEmptyValueIsReportedWithoutAnUpdate(@TempDir Path etc) throws IOException {
        Path file = Files.writeString(etc.resolve(AmqpFile.NAME), "tls.trusted =\n");
        configure(Map.of(
                "tls.trusted", "", "felix.fileinstall.filename", file.toUri().toString()));

        Files.writeString(file, "tls.trusted = ${env:NGRID_UNSET}\n");

        await().until(() -> gateway().problem().orElse("").contains("${env:NGRID_UNSET} has no value"));
    }

    @Test
    void anotherSettingRestartsTheServerOnItsPort() throws IOException {
        configure(Map.of("lease", "31s"));

        assertThat(logIn(ADMIN)).isNotEqualTo(firstLogin);
        assertThat(gateway().problem().orElse("")).doesNotContain("not applied");
        new Socket(InetAddress.getLoopbackAddress(), port).close();
    }

    @Test
    void aTypingMistakeRefusesAnEditButNoStart() throws IOException {
        configure(Map.of("lease", "1M"));
        assertRefused("M could mean minutes or months");
        component.deactivate();

        component = newComponent();
        configure(Map.of("lease", "1M", "role.shop.send", "a, \u201Cb\u201D"));

        assertThat(gateway().problem().orElseThrow()).contains("lease = 1M is not allowed", "applies anyway");
        assertThat(logIn(Set.of("shop"))).isNotNull();
    }

    @Test
    void accessRulesChangeWithoutARestart() {
        assertThatThrownBy(() -> logIn(Set.of("shop"))).hasMessageContaining(NO_ROLE + " [shop]");

        configure(Map.of("Role.shop.send", "a", "strict.access", "true", "auto.create", "false", "lease", ""));

        assertThat(announcements).isOne();
        assertThat(logIn(Set.of("shop"))).isNotEqualTo(firstLogin);
        assertThat(logIn(ADMIN)).isEqualTo(firstLogin);
    }

    @Test
    void strictAccessIsIgnored() {
        for (Map<String, String> file :
                List.of(Map.of("strict.access", "false"), Map.of("strict.access", "true"), Map.<String, String>of())) {
            configure(file);
            assertThatThrownBy(() -> logIn(Set.of("Admin"))).hasMessageContaining(NO_ROLE + " [Admin]");
            assertThat(gateway().health().warnings()).isEmpty();
            assertThat(gateway().problem().orElse("")).doesNotContain("not applied");
        }
        assertThat(logIn(ADMIN)).isEqualTo(firstLogin);
    }

    @ParameterizedTest
    @CsvSource({"lease,''", "role.admin.send,''", "role.manager.send,none"})
    void aFileThatGrantsNothingAdmitsNobodyAndNamesTheLines(String key, String value) {
        component.updated(FrameworkUtil.asDictionary(Map.of("port", "" + port, key, value)));

        assertThatThrownBy(() -> logIn(Set.of("admin", "manager"))).hasMessageContaining(NO_ROLE);
        assertThat(gateway().problem().orElseThrow()).contains("grants no permission", "role.admin.send = *");

        configure(Map.of());
        assertThat(logIn(ADMIN)).isEqualTo(firstLogin);
        assertThat(gateway().problem().orElse("")).doesNotContain("grants no permission");
    }

    @ParameterizedTest
    @CsvSource({"role.admin.send,admin", "role.Admin.send,admin", "role.Admin.send,ADMIN", "role.manager.send,manager"})
    void aLineGrantsOnlyItsOwnPermission(String key, String role) {
        AmqpFile file = AmqpFile.parse(Map.of(key, "orders"));

        assertThat(file.config().patterns(role, Permission.SEND)).containsExactly("orders");
        assertThat(file.config().patterns(role, Permission.CONSUME)).isEmpty();
        assertThat(file.config().patterns(role, Permission.CREATE)).isEmpty();
        assertThat(file.problem()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"auto.create,false,true", "realm,ldap,karaf", "tls.protocols,TLSv1.3,''", "login.check.interval,1s,10s"
    })
    void onlyAnExplicitLineWidensAccess(String key, String narrow, String wide) throws IOException {
        configure(Map.of(key, narrow));

        configure(Map.of());
        assertRefused(("on purpose: " + key + " = " + wide).strip());

        if (!wide.isEmpty()) {
            configure(Map.of(key, ""));
            assertRefused(key);
        }

        component.updated(null);
        configure(Map.of());
        assertThat(gateway().endpoint())
                .as("after the file was deleted and written again")
                .isEmpty();

        for (Map<String, String> file : List.of(Map.of(key, wide), Map.<String, String>of())) {
            configure(file);
            assertThat(gateway().problem().orElse("")).doesNotContain("not applied");
        }
    }

    @Test
    void omittingAPermissionRevokesIt() {
        configure(Map.of("role.shop.send", "*", "role.manager.send", "orders", "lease", "5s"));
        configure(Map.of());

        assertThatThrownBy(() -> logIn(Set.of("manager"))).hasMessageContaining(NO_ROLE + " [manager]");
        assertThatThrownBy(() -> logIn(Set.of("shop"))).hasMessageContaining(NO_ROLE + " [shop]");
    }
}
