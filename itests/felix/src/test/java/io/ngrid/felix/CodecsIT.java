package io.ngrid.felix;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.ngrid.felix.shop.Order;
import io.ngrid.felix.shop.UpperCodec;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.wiring.BundleWiring;

/** The codec json and an application's codec as services, with real bundle class loaders. */
class CodecsIT {
    private static final String ANNOTATIONS = "com.fasterxml.jackson.annotation";

    private static Container container;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        container = new Container(directory.resolve("cache"));
        container.configure(
                "io.ngrid.node",
                Map.of(
                        "port",
                        "0",
                        "data.directory",
                        directory.resolve("data").toString(),
                        "operation.timeout",
                        "60s"));
        container.configure(
                "io.ngrid.queue~orders", Map.of("name", "orders", "codec", "json", "classes", Order.class.getName()));
        container.configure("io.ngrid.queue~untyped", Map.of("name", "untyped", "codec", "json"));
        container.configure("io.ngrid.queue~words", Map.of("name", "words", "codec", "upper"));
    }

    @AfterAll
    static void stop() throws Exception {
        container.close();
    }

    private static Bundle install(Class<?> type, String imports) throws Exception {
        Manifest manifest = new Manifest();
        Map.of(
                        "Manifest-Version",
                        "1.0",
                        "Bundle-ManifestVersion",
                        "2",
                        "Bundle-SymbolicName",
                        "shop-" + UUID.randomUUID(),
                        "Import-Package",
                        imports)
                .forEach(manifest.getMainAttributes()::putValue);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        String entry = type.getName().replace('.', '/') + ".class";
        try (JarOutputStream jar = new JarOutputStream(bytes, manifest);
                InputStream in = type.getClassLoader().getResourceAsStream(entry)) {
            jar.putNextEntry(new JarEntry(entry));
            in.transferTo(jar);
        }
        return container.install(bytes.toByteArray());
    }

    @SuppressWarnings("unchecked")
    private static BlockingQueue<Object> queue(Bundle user, String name) {
        return (BlockingQueue<Object>) user.getBundleContext()
                .getService(container.reference(
                        "(&(objectClass=io.ngrid.api.DistributedQueue)(ngrid.queue=" + name + "))"));
    }

    /** The queue of orders with its stored text as elements. */
    @SuppressWarnings("unchecked")
    private static BlockingQueue<String> storedOrders() throws Exception {
        Bundle api = container.bundle("io.ngrid.api");
        Class<?> codec = api.loadClass("io.ngrid.api.Codec");
        Object text = Proxy.newProxyInstance(
                codec.getClassLoader(), new Class<?>[] {codec}, (proxy, method, args) -> switch (method.getName()) {
                    case "name" -> "json";
                    case "registeredClassNames" -> List.of();
                    case "encode" -> ((String) args[0]).getBytes(UTF_8);
                    case "decode" -> new String((byte[]) args[0], UTF_8);
                    case "equals" -> proxy == args[0];
                    case "hashCode" -> System.identityHashCode(proxy);
                    default -> throw new UnsupportedOperationException(method.toString());
                });
        return (BlockingQueue<String>) api.loadClass("io.ngrid.api.NGridNode")
                .getMethod("queue", String.class, codec)
                .invoke(container.service("(objectClass=io.ngrid.api.NGridNode)"), "orders", text);
    }

    private static Object order(Bundle shop) throws Exception {
        return shop.loadClass(Order.class.getName())
                .getConstructors()[0]
                .newInstance(7L, LocalDate.of(2025, 12, 24), null);
    }

    private static WeakReference<ClassLoader> loader(Bundle bundle) {
        return new WeakReference<>(bundle.adapt(BundleWiring.class).getClassLoader());
    }

    private static void awaitCollected(WeakReference<ClassLoader> loader) {
        await().atMost(Container.TIMEOUT).until(() -> {
            System.gc();
            return loader.get() == null;
        });
    }

    @Test
    void honoursAnnotationsOfAnyVersionAndRejectsMissingOnes() throws Exception {
        Bundle without = install(Order.class, ANNOTATIONS + ";resolution:=optional");
        assertThatThrownBy(() -> queue(without, "orders").add(order(without)))
                .hasMessageContaining("import or embed that package");

        Path current = Path.of(JsonProperty.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        for (Path jar : List.of(Path.of(System.getProperty("ngrid.old.annotations")), current)) {
            Bundle annotations = container.install(Files.readAllBytes(jar));
            Bundle shop = install(
                    Order.class, ANNOTATIONS + ";bundle-version=\"[%1$s,%1$s]\"".formatted(annotations.getVersion()));
            BlockingQueue<Object> orders = queue(shop, "orders");

            orders.add(order(shop));
            assertThat(storedOrders().poll()).isEqualTo("{\"id\":7,\"day\":\"24.12.2025\"}");
            storedOrders().add("{\"day\": \"24.12.2025\", \"id\": 7, \"unknown\": true}");
            assertThat(orders.poll()).isEqualTo(order(shop));
        }
    }

    @Test
    void jsonBundleSharesNoLibrary() {
        Bundle json = container.bundle("io.ngrid.json");
        assertThat(json.getHeaders().get("Export-Package")).isNull();
        assertThat(json.getHeaders().get("Import-Package")).doesNotContain("fasterxml");
    }

    @Test
    void jsonBundleIsUpdatedUnderItsUsersAndUnloaded() throws Exception {
        BlockingQueue<Object> untyped = queue(install(UpperCodec.class, "io.ngrid.api"), "untyped");
        untyped.add(Map.of("a", 1));
        Bundle json = container.bundle("io.ngrid.json");
        WeakReference<ClassLoader> old = loader(json);

        json.stop();
        assertThatThrownBy(() -> untyped.poll(1, TimeUnit.MILLISECONDS))
                .hasMessageContaining("install the feature ngrid-json");
        container.update(json);
        json.start();

        assertThat(untyped.poll()).isEqualTo(Map.of("a", 1));
        awaitCollected(old);
    }

    @Test
    void applicationRegistersItsOwnCodec() throws Exception {
        BlockingQueue<Object> words = queue(install(UpperCodec.class, "io.ngrid.api"), "words");
        Bundle provider = install(UpperCodec.class, "io.ngrid.api");
        register(provider);
        words.addAll(List.of("a", "b"));
        assertThat(words.poll()).isEqualTo("A");
        WeakReference<ClassLoader> old = loader(provider);

        provider.uninstall();
        assertThatThrownBy(() -> words.poll(1, TimeUnit.MILLISECONDS))
                .hasMessageContaining("codec upper is not available");
        awaitCollected(old);
        register(install(UpperCodec.class, "io.ngrid.api"));

        assertThat(words.poll()).isEqualTo("B");
    }

    private static void register(Bundle provider) throws Exception {
        Object codec =
                provider.loadClass(UpperCodec.class.getName()).getConstructor().newInstance();
        provider.getBundleContext()
                .registerService(
                        "io.ngrid.api.Codec", codec, FrameworkUtil.asDictionary(Map.of("ngrid.codec", "upper")));
    }
}
