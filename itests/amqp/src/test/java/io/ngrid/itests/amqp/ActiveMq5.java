package io.ngrid.itests.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Ports;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import javax.tools.ToolProvider;

/** An embedded ActiveMQ 5 with default plugins. It, its client and a {@code javax.jms} form of {@link Samples} have a separate class loader. */
final class ActiveMq5 implements AutoCloseable {
    private final String address = "tcp://127.0.0.1:" + Ports.free(1)[0];
    private final Path client;
    private final URLClassLoader loader;
    private final Object broker;

    ActiveMq5(Path directory) throws Exception {
        client = OldBroker.client(directory, "hawtbuf|geronimo-jms|jackson");
        for (Path jar : ClientLibrary.jarsIn("target/activemq-5")) {
            Files.copy(jar, client.resolve(jar.getFileName()));
        }
        List<Path> jars = ClientLibrary.jarsIn(client.toString());
        String samples = Files.readString(Path.of("src/test/java/io/ngrid/itests/amqp/Samples.java"));
        Path source = Files.writeString(directory.resolve("Samples.java"), samples.replace("jakarta.", "javax."));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-cp",
                                Program.join(jars),
                                "-d",
                                directory.toString(),
                                source.toString()))
                .isZero();
        List<URL> urls = new ArrayList<>(List.of(directory.toUri().toURL()));
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
        }
        loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        String settings = "broker:(" + address + ")?persistent=false&useJmx=false&useShutdownHook=false&dataDirectory="
                + directory;
        broker = inside(() -> loader.loadClass("org.apache.activemq.broker.BrokerFactory")
                .getMethod("createBroker", String.class, boolean.class)
                .invoke(null, settings, true));
    }

    List<String> arguments() {
        return List.of("--client", client.toString(), address);
    }

    /** Calls a public method of {@link Samples}. */
    Object samples(String method, boolean compress, String queue) throws Exception {
        return inside(() -> {
            Object factory = loader.loadClass("org.apache.activemq.ActiveMQConnectionFactory")
                    .getConstructor(String.class)
                    .newInstance(address + "?jms.trustAllPackages=true&jms.useCompression=" + compress);
            return loader.loadClass(Samples.class.getName())
                    .getMethod(method, loader.loadClass("javax.jms.ConnectionFactory"), String.class)
                    .invoke(null, factory, queue);
        });
    }

    private Object inside(Callable<Object> task) throws Exception {
        ClassLoader outer = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try {
            return task.call();
        } finally {
            Thread.currentThread().setContextClassLoader(outer);
        }
    }

    @Override
    public void close() throws Exception {
        try (loader) {
            inside(() -> broker.getClass().getMethod("stop").invoke(broker));
        }
    }
}
