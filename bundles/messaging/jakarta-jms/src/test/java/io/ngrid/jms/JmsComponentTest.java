package io.ngrid.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ClientGateway;
import io.ngrid.api.ConfigurationException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.Dictionary;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationListener;

/** Which changes register and withdraw the factory, and the service that shows a problem. */
class JmsComponentTest {
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Set<Set<String>> accepted = new HashSet<>(Set.of(Set.of("admin"), Set.of("a", "b")));
    private final JmsComponent component =
            new JmsComponent(context(), fake(ConfigurationAdmin.class, (_, _, _) -> null));
    private final Function<Set<String>, URI> logins = roles -> {
        if (!accepted.contains(roles)) {
            throw new ConfigurationException("refused");
        }
        return URI.create("amqp://user:password@127.0.0.1:1");
    };

    private volatile ClientGateway problem;

    private BundleContext context() {
        return fake(BundleContext.class, (proxy, method, arguments) -> {
            if (!method.getName().equals("registerService")) {
                return null;
            }
            if (arguments[1] instanceof ConfigurationListener) {
                return fake(ServiceRegistration.class, (registration, unregister, none) -> null);
            }
            if (arguments[1] instanceof ClientGateway gateway) {
                problem = gateway;
            }
            Object name =
                    arguments[1] instanceof ClientGateway ? "problem" : ((Dictionary<?, ?>) arguments[2]).get("name");
            events.add("+" + name);
            return fake(
                    ServiceRegistration.class,
                    (registration, call, none) -> call.getName().equals("unregister") && events.add("-" + name));
        });
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void configure(Map<String, String> file) {
        component.update(Map.of("io.ngrid.jms", file));
    }

    private void configure(String label, Map<String, String> file) {
        component.update(Map.of("io.ngrid.jms.factory~" + label, file));
    }

    private void awaitProblem(String text) {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(problem.problem()).hasValue(text));
    }

    /** Deactivation waits for the component's thread, and withdraws the factory before the problem. */
    private List<String> eventsUntilDeactivated() throws InterruptedException {
        component.deactivate();
        return events;
    }

    @Test
    void aChangeThatDoesNotAffectTheFactoryKeepsIt() throws InterruptedException {
        component.bindLogins(logins);
        configure(Map.of("jakarta.name", "f", "roles", "a, b"));
        configure(Map.of("jakarta.name", "f", "roles", "b; a", "name", "other", "jms.validatePropertyNames", "FALSE"));

        assertThat(eventsUntilDeactivated()).containsExactly("+f", "-f");
    }

    @Test
    void aFileThatIsReadWhileItIsSavedGrantsNothing() throws InterruptedException {
        component.bindLogins(logins);
        configure(Map.of("jakarta.name", "f", "roles", "a, b"));
        configure(Map.of("service.pid", "io.ngrid.jms"));
        configure(Map.of("jakarta.name", "f"));
        configure(Map.of("jakarta.name", "f", "roles", ""));

        assertThat(eventsUntilDeactivated()).containsExactly("+f", "+problem", "-f", "-problem");
    }

    @Test
    void emptyRolesGetNoFactory() throws InterruptedException {
        component.bindLogins(logins);
        configure(Map.of("jakarta.name", "f", "roles", ""));
        awaitProblem("etc/io.ngrid.jms.cfg is not applied: roles is empty; name the roles, as in roles = admin");

        assertThat(eventsUntilDeactivated()).containsExactly("+problem", "-problem");
    }

    @Test
    void refusedRolesKeepTheFactoryUntilTheyAreAccepted() throws InterruptedException {
        component.bindLogins(logins);
        configure(Map.of("jakarta.name", "old"));
        configure(Map.of("jakarta.name", "new", "roles", "shop"));
        accepted.add(Set.of("shop"));
        component.bindLogins(logins);

        assertThat(eventsUntilDeactivated()).containsExactly("+old", "+problem", "-old", "+new", "-problem", "-new");
    }

    @Test
    void rolesThatAreNoLongerAcceptedLoseTheFactory() throws InterruptedException {
        component.bindLogins(logins);
        configure(Map.of("jakarta.name", "f", "roles", "admin"));
        accepted.remove(Set.of("admin"));
        component.bindLogins(logins);

        assertThat(eventsUntilDeactivated()).containsExactly("+f", "-f", "+problem", "-problem");
    }

    @Test
    void aNamedFileAffectsOnlyItsFactory() throws Exception {
        component.bindLogins(logins);
        configure(Map.of("jakarta.name", "f"));
        configure("a", Map.of("name", "a", "roles", "a, b"));
        configure("b", Map.of("name", "b", "jakarta.name", "b", "roles", "admin"));
        configure("a", Map.of("name", "a", "roles", "admin"));
        configure("a", Map.of());

        assertThat(eventsUntilDeactivated())
                .containsExactly("+f", "+a-jakarta", "+b", "-a-jakarta", "+a-jakarta", "-a-jakarta", "-b", "-f");
    }

    @Test
    void eachInvalidNamedFileIsReported() throws Exception {
        component.bindLogins(logins);
        configure("a", Map.of("name", "a", "roles", ""));
        configure("b", Map.of("roles", "admin"));
        configure("c", Map.of("name", "c", "roles", "unknown"));

        String missing = " is missing or empty; a named factory needs both name and roles. ";
        awaitProblem("etc/io.ngrid.jms.factory-a.cfg is not applied: roles" + missing
                + "etc/io.ngrid.jms.factory-b.cfg is not applied: name" + missing
                + "etc/io.ngrid.jms.factory-c.cfg is not applied: refused");
        assertThat(eventsUntilDeactivated()).containsExactly("+problem", "-problem");
    }

    @Test
    void theMainFileTakesItsNameFromAnEarlierFile() throws Exception {
        component.bindLogins(logins);
        configure("a", Map.of("name", "ngrid", "roles", "a, b"));
        configure(Map.of("roles", "admin"));

        awaitProblem("etc/io.ngrid.jms.factory-a.cfg is not applied: etc/io.ngrid.jms.cfg already uses the name"
                + " ngrid-jakarta; change the key jakarta.name");
        assertThat(eventsUntilDeactivated())
                .containsExactly(
                        "+ngrid-jakarta", "-ngrid-jakarta", "+ngrid-jakarta", "+problem", "-ngrid-jakarta", "-problem");
    }

    @Test
    void theFirstFileByNameAppliesEvenIfItArrivesLater() throws Exception {
        component.bindLogins(logins);
        configure("b", Map.of("name", "x", "roles", "admin"));
        configure("a", Map.of("name", "x", "roles", "a, b"));

        awaitProblem(
                "etc/io.ngrid.jms.factory-b.cfg is not applied: etc/io.ngrid.jms.factory-a.cfg already uses the name"
                        + " x-jakarta; change the key jakarta.name");
        assertThat(eventsUntilDeactivated()).startsWith("+x-jakarta", "-x-jakarta", "+x-jakarta", "+problem");
    }

    @Test
    void aRefusedNameAppliesWhenItsFactoryIsRenamed() throws Exception {
        component.bindLogins(logins);
        configure("a", Map.of("name", "x", "roles", "admin"));
        configure("b", Map.of("name", "x", "roles", "a, b"));
        configure("a", Map.of("name", "y", "roles", "admin"));

        assertThat(eventsUntilDeactivated())
                .startsWith("+x-jakarta", "+problem", "-x-jakarta", "+y-jakarta", "+x-jakarta", "-problem");
    }
}
