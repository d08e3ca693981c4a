package io.ngrid.benchmarks.sustained.node;

import io.ngrid.benchmarks.cluster.CommandLoop;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Packs an application and the classes that it uses into a bundle. */
public final class ApplicationBundle {
    /** Named by text, because the OSGi API that they need is only in the container. */
    private static final String COMPONENT = ApplicationBundle.class.getPackageName() + ".KarafComponent";

    private static final String ACTIVATOR = ApplicationBundle.class.getPackageName() + ".ManyQueuesActivator";

    private static final List<Class<?>> USED = List.of(
            Application.class,
            Command.class,
            CommandLoop.class,
            Commands.class,
            Drain.class,
            Endpoint.class,
            Ledger.class,
            NGridEndpoint.class,
            NodeMonitor.class,
            Outcome.class);

    private static final String DESCRIPTOR = """
            <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.4.0" name="bench" immediate="true" init="3">
              <reference name="queue" interface="io.ngrid.api.DistributedQueue" target="(ngrid.queue=%s)" parameter="1"/>
              <reference name="node" interface="io.ngrid.spi.view.NodeView" parameter="2"/>
              <implementation class="%s"/>
            </scr:component>
            """;

    private ApplicationBundle() {}

    /** Writes a bundle whose component uses the given queue. */
    public static void write(Path file, String queue) throws IOException {
        try (JarOutputStream jar = open(file, "Service-Component", "OSGI-INF/bench.xml")) {
            addClasses(jar, COMPONENT, USED);
            jar.putNextEntry(new JarEntry("OSGI-INF/bench.xml"));
            jar.write(DESCRIPTOR.formatted(queue, COMPONENT).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Writes the bundle of {@link ManyQueuesActivator}. */
    public static void writeManyQueues(Path file) throws IOException {
        try (JarOutputStream jar = open(file, "Bundle-Activator", ACTIVATOR)) {
            addClasses(jar, ACTIVATOR, List.of(CommandLoop.class));
        }
    }

    private static JarOutputStream open(Path file, String header, String value) throws IOException {
        Manifest manifest = new Manifest();
        Attributes headers = manifest.getMainAttributes();
        headers.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        headers.putValue("Bundle-ManifestVersion", "2");
        headers.putValue("Bundle-SymbolicName", "bench");
        headers.putValue("Import-Package", "io.ngrid.api,io.ngrid.spi.view,javax.management,org.osgi.framework");
        headers.putValue(header, value);
        return new JarOutputStream(Files.newOutputStream(file), manifest);
    }

    private static void addClasses(JarOutputStream jar, String main, List<Class<?>> used) throws IOException {
        List<String> names = new ArrayList<>(List.of(main));
        used.stream()
                .flatMap(type -> List.of(type.getNestMembers()).stream())
                .forEach(type -> names.add(type.getName()));
        for (String name : names) {
            String entry = name.replace('.', '/') + ".class";
            try (InputStream in = ApplicationBundle.class.getResourceAsStream("/" + entry)) {
                jar.putNextEntry(new JarEntry(entry));
                Objects.requireNonNull(in, entry).transferTo(jar);
            }
        }
    }
}
