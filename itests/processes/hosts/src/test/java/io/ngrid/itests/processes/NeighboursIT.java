package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.KarafNodes.shell;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.kryo.Elements;
import io.ngrid.itests.neighbour.Neighbour;
import io.ngrid.itests.watcher.Watcher;
import io.ngrid.testkit.Ports;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** NGrid and a feature with other versions of its libraries share a stock Karaf. The data was written by ea0598a1. */
@Tag("hosts")
class NeighboursIT {
    /** Maven copies the neighbours' libraries here. */
    private static final Path LIBRARIES = Path.of("target/neighbours").toAbsolutePath();

    private static final String TEXT = "from ea0598a1";

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private KarafInstance karaf;

    @BeforeEach
    void startKaraf() throws IOException {
        karaf = karafs.stock("node-1");
        String port = String.valueOf(Ports.free(1)[0]);
        Path data = karaf.base().resolve("ngrid");
        karaf.edit("io.ngrid.node.cfg", Map.of("node.id", "node-1", "port", port, "data.directory", data.toString()));
        String classes = Elements.CLASSES.stream().map(Class::getName).collect(Collectors.joining(", "));
        karaf.edit("io.ngrid.queue-stored.cfg", Map.of("name", "stored", "codec", "kryo", "classes", classes));
        karaf.start();
        PackedDirectory.unpack(Release.LEVEL_5.fixture("kryo/node-1.zip"), data);
        Path watcher = activated("watcher", Watcher.class).writeTo(karafs.directory());
        Path features = writeFeatures();
        KarafNodes.awaitBoot(karaf);
        assertThat(shell(karaf, "bundle:install -s " + watcher.toUri())).contains("Bundle ID");
        assertThat(shell(karaf, "feature:repo-add " + features.toUri())).doesNotContain("Error");
        assertThat(shell(karaf, "kar:install file:" + System.getProperty("ngrid.kar")))
                .isBlank();
    }

    @Test
    void installingNGridRefreshesNoOtherBundle() throws IOException {
        install("neighbour");
        install("ngrid reader");

        assertStoredElementsAreRead();
        assertNeighbourHasItsOwnLibraries();
        assertThat(disturbedBundles()).isEmpty();
    }

    @Test
    void otherFeaturesRefreshNGridOnlyForANewerKryo() throws IOException {
        install("ngrid reader");
        assertStoredElementsAreRead();
        install("neighbour");

        assertNeighbourHasItsOwnLibraries();
        assertThat(disturbedBundles()).isEmpty();
        assertStoredElementsAreRead();
        assertExportDecodesStoredElements();

        // Kryo is shared: NGrid and the consumer must move to the newer one together.
        install("newer-kryo");
        assertThat(disturbedBundles()).contains("io.ngrid.api", "reader");
        assertStoredElementsAreRead();
    }

    private void install(String features) {
        assertThat(shell(karaf, "feature:install " + features)).isBlank();
    }

    private List<String> disturbedBundles() throws IOException {
        return Files.readAllLines(karaf.base().resolve(Watcher.FILE));
    }

    private void assertStoredElementsAreRead() {
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(shell(karaf, "echo (test:elements)"))
                        .contains(Elements.of(TEXT).toString()));
    }

    private void assertNeighbourHasItsOwnLibraries() {
        assertThat(karaf.base().resolve(Neighbour.FILE))
                .hasContent("io.netty.common 4.1.130.Final\nio.netty.handler 4.1.130.Final\n"
                        + "org.objenesis 3.5.0\nio.vavr 0.10.4");
    }

    /** The scripts find the embedded libraries, too. */
    private void assertExportDecodesStoredElements() throws IOException {
        Path backup = karafs.directory().resolve("backup");
        assertThat(shell(karaf, "ngrid:backup " + backup)).doesNotContain("Error");
        String classes = karafs.directory().resolve("reader.jar").toString();
        assertThat(KarafNodes.installedScript(karaf, "ngrid-export", "--classpath", classes, backup.toString()))
                .contains("\"text\":\"" + TEXT + "\"");
    }

    private static TestBundle activated(String name, Class<?> activator) {
        return new TestBundle(name).packageOf(activator).header("Bundle-Activator", activator.getName());
    }

    /** The libraries are dependencies with wide import ranges, as in Camel's features: Karaf may replace them by NGrid's if it can. */
    private Path writeFeatures() throws IOException {
        Path neighbour = activated("neighbour", Neighbour.class)
                .header(
                        "Import-Package",
                        "io.netty.*;version='[4.1,5)',org.objenesis.*;version='[3,4)',io.vavr.*;version='[0.10,1)',*")
                .writeTo(karafs.directory());
        Path reader = new TestBundle("reader").packageOf(Elements.class).writeTo(karafs.directory());
        String features = """
                <features name="neighbours" xmlns="http://karaf.apache.org/xmlns/features/v1.6.0">
                  <feature name="neighbour" version="1">%s<bundle>%s</bundle></feature>
                  <feature name="reader" version="1"><bundle>%s</bundle></feature>
                  <feature name="newer-kryo" version="1">%s</feature>
                </features>
                """.formatted(
                        dependencies(LIBRARIES.resolve("libraries")),
                        neighbour.toUri(),
                        reader.toUri(),
                        dependencies(newerKryo()));
        return Files.writeString(karafs.directory().resolve("features.xml"), features);
    }

    /** NGrid has the latest Kryo, so this copies Kryo's own bundles, and raises the version in the manifest. */
    private Path newerKryo() throws IOException {
        Path directory = Files.createDirectories(karafs.directory().resolve("newer-kryo"));
        try (Stream<Path> jars = Files.list(LIBRARIES.resolve("kryo"))) {
            for (Path jar : jars.toList()) {
                Path copy = Files.copy(jar, directory.resolve(jar.getFileName()), REPLACE_EXISTING);
                if (jar.getFileName().toString().startsWith("kryo-")) {
                    setVersion(copy, "5.99.0");
                }
            }
        }
        return directory;
    }

    private static void setVersion(Path bundle, String version) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(bundle)) {
            Path file = jar.getPath(JarFile.MANIFEST_NAME);
            Manifest manifest = new Manifest(new ByteArrayInputStream(Files.readAllBytes(file)));
            Attributes headers = manifest.getMainAttributes();
            String old = headers.putValue("Bundle-Version", version);
            headers.putValue(
                    "Export-Package", headers.getValue("Export-Package").replace(old, version));
            try (OutputStream out = Files.newOutputStream(file)) {
                manifest.write(out);
            }
        }
    }

    private static String dependencies(Path directory) throws IOException {
        try (Stream<Path> jars = Files.list(directory)) {
            return jars.sorted()
                    .map(jar -> "<bundle dependency=\"true\">" + jar.toUri() + "</bundle>")
                    .collect(Collectors.joining());
        }
    }
}
