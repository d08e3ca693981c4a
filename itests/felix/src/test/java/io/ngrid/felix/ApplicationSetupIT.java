package io.ngrid.felix;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.felix.app.Shop;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.SoftReferences;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.wiring.BundleWiring;

/** The first things that an application's author tries, and what an update leaves behind. */
@Tag("hosts")
class ApplicationSetupIT {
    private static final String NODE = "(objectClass=io.ngrid.api.NGridNode)";
    private static final String MANAGEMENT = "(objectClass=io.ngrid.spi.admin.Management)";

    /** What bnd writes for {@code @Reference} on the fields and the constructor parameter of {@link Shop}. */
    private static final String COMPONENT = """
            <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.4.0" name="shop" init="1">
              <implementation class="io.ngrid.felix.app.Shop"/>
              <reference name="$000" cardinality="0..n" interface="java.lang.String" target="(ngrid.queue=invoices)" parameter="0" field-collection-type="service"/>
              <reference name="orders" cardinality="0..n" interface="java.lang.String" field="orders" field-collection-type="service"/>
              <reference name="tasks" cardinality="0..n" interface="java.lang.Runnable" field="tasks" field-collection-type="service"/>
            </scr:component>""";

    private Container container;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        container = new Container(directory.resolve("cache"));
        container.configure(
                "io.ngrid.node",
                Map.of("port", "0", "data.directory", directory.resolve("data").toString()));
    }

    @AfterEach
    void stop() throws Exception {
        container.close();
    }

    private static Object call(Object target, String name) throws ReflectiveOperationException {
        Method method = target.getClass().getMethod(name);
        method.setAccessible(true);
        return method.invoke(target);
    }

    private List<String> findings(String code) throws ReflectiveOperationException {
        List<String> summaries = new ArrayList<>();
        for (Object finding : (List<?>) call(call(container.service(MANAGEMENT), "monitoring"), "findings")) {
            if (call(finding, "code").equals(code)) {
                summaries.add((String) call(finding, "summary"));
            }
        }
        return summaries;
    }

    private static byte[] shopBundle() throws IOException {
        Manifest manifest = new Manifest(new ByteArrayInputStream("""
                Manifest-Version: 1.0
                Bundle-ManifestVersion: 2
                Bundle-SymbolicName: com.acme.shop
                Import-Package: io.ngrid.api
                Service-Component: shop.xml
                """.getBytes(UTF_8)));
        String path = Shop.class.getName().replace('.', '/') + ".class";
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JarOutputStream jar = new JarOutputStream(bytes, manifest);
                InputStream type = Shop.class.getResourceAsStream("/" + path)) {
            jar.putNextEntry(new JarEntry("shop.xml"));
            jar.write(COMPONENT.getBytes(UTF_8));
            jar.putNextEntry(new JarEntry(path));
            type.transferTo(jar);
        }
        return bytes.toByteArray();
    }

    @Test
    @SuppressWarnings("unchecked")
    @Observes(findings = {"no-queue", "queue-not-injected"})
    void aMissingQueueAndAFieldInjectionAreReportedUntilTheirCausesEnd() throws Exception {
        Bundle shop = container.install(shopBundle());
        Class<?> type = shop.loadClass("io.ngrid.api.QueueListener");
        CompletableFuture<Object> handled = new CompletableFuture<>();
        Object listener = Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> method.isDefault()
                        ? InvocationHandler.invokeDefault(self, method, arguments)
                        : method.getName().equals("onElement")
                                ? handled.complete(arguments[0])
                                : method.invoke(type, arguments));
        shop.getBundleContext()
                .registerService(type.getName(), listener, new Hashtable<>(Map.of("ngrid.queue", "late")));

        await().atMost(Container.TIMEOUT).untilAsserted(() -> {
            assertThat(findings("no-queue"))
                    .singleElement()
                    .asString()
                    .contains("com.acme.shop", "waits for queue late");
            assertThat(findings("queue-not-injected"))
                    .satisfiesExactlyInAnyOrder(
                            field -> assertThat(field)
                                    .contains(
                                            "component shop of bundle com.acme.shop",
                                            "@Reference(target = \"(ngrid.queue=orders)\") void setOrders(DistributedQueue<String> orders)"),
                            parameter -> assertThat(parameter).contains("constructor", "(ngrid.queue=invoices)"));
        });
        assertThat(Thread.getAllStackTraces().keySet())
                .as("threads that retry")
                .noneMatch(thread -> thread.getName().contains("late"));

        container.configure("io.ngrid.queue~late", Map.of("name", "late"));
        ((Queue<String>) shop.getBundleContext()
                        .getService(container.reference(
                                "(&(objectClass=io.ngrid.api.DistributedQueue)(ngrid.queue=late))")))
                .add("order");

        assertThat(handled.get(Container.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isEqualTo("order");
        await().atMost(Container.TIMEOUT)
                .untilAsserted(() -> assertThat(findings("no-queue")).isEmpty());
        shop.uninstall();
        await().atMost(Container.TIMEOUT)
                .untilAsserted(() -> assertThat(findings("queue-not-injected")).isEmpty());
    }

    @Test
    void anUpdateReleasesTheClassLoaderOfEachBundle() throws Exception {
        container.configure("io.ngrid.queue~q", Map.of("name", "q"));
        List<String> names = List.of(
                "transport",
                "election",
                "replication",
                "nqueue-storage",
                "node",
                "management",
                "json",
                "services",
                "spi",
                "runtime",
                "api");
        for (String name : names) {
            await().atMost(Container.TIMEOUT).ignoreExceptions().until(() ->
                    (Boolean) call(container.service(NODE), "canServe"));
            Bundle bundle = container.bundle("io.ngrid." + name);
            WeakReference<ClassLoader> old =
                    new WeakReference<>(bundle.adapt(BundleWiring.class).getClassLoader());

            container.update(bundle);

            await("the old class loader of " + name + " is collected")
                    .atMost(Container.TIMEOUT)
                    .until(() -> {
                        SoftReferences.clear();
                        return old.get() == null;
                    });
        }
    }
}
