package io.ngrid.benchmarks.processes.node;

import io.ngrid.benchmarks.cluster.CommandLoop;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Packs an application and the classes that it uses into a bundle. */
public final class ApplicationBundle {
    /** Named by text, because the OSGi API that it needs is only in the container. */
    private static final String LOOP = ApplicationBundle.class.getPackageName() + ".KarafLoop";

    private static final List<String> IMPORTS = List.of(
            "io.ngrid.api", "io.ngrid.spi.admin", "io.ngrid.spi.view", "javax.management", "org.osgi.framework");

    private static final String DESCRIPTOR = """
            <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.4.0" name="bench" immediate="true" init="3">
              <reference name="service" interface="%s" target="%s" parameter="1"/>
              <reference name="node" interface="io.ngrid.spi.admin.NodeAdmin" parameter="2"/>
              <implementation class="%s"/>
            </scr:component>
            """;

    /**
     * A component whose constructor takes its bundle's context, a service and the node.
     *
     * @param type the name of its class
     * @param service the interface of the service
     * @param filter selects the service
     * @param used the other classes of its bundle
     */
    public record Component(String type, Class<?> service, String filter, List<Class<?>> used) {}

    private ApplicationBundle() {}

    /** Writes a bundle with the component, and the bundle that passes commands to it. */
    public static void write(Path directory, Component component) throws IOException {
        String shared = CommandLoop.class.getPackageName();
        Set<String> imports = new TreeSet<>(IMPORTS);
        imports.addAll(List.of(shared, component.service().getPackageName()));
        try (JarOutputStream jar = open(
                directory.resolve("bench-loop.jar"),
                "org.osgi.framework,org.osgi.util.tracker",
                Map.of("Bundle-Activator", LOOP, "Export-Package", shared))) {
            addClasses(jar, LOOP, List.of(CommandLoop.class));
        }
        try (JarOutputStream jar = open(
                directory.resolve("bench.jar"),
                String.join(",", imports),
                Map.of("Service-Component", "OSGI-INF/bench.xml"))) {
            addClasses(jar, component.type(), component.used());
            jar.putNextEntry(new JarEntry("OSGI-INF/bench.xml"));
            jar.write(DESCRIPTOR
                    .formatted(component.service().getName(), component.filter(), component.type())
                    .getBytes(StandardCharsets.UTF_8));
        }
    }

    private static JarOutputStream open(Path file, String imports, Map<String, String> others) throws IOException {
        Manifest manifest = new Manifest();
        Attributes headers = manifest.getMainAttributes();
        headers.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        headers.putValue("Bundle-ManifestVersion", "2");
        headers.putValue("Bundle-SymbolicName", file.getFileName().toString().replace(".jar", ""));
        headers.putValue("Import-Package", imports);
        others.forEach(headers::putValue);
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
