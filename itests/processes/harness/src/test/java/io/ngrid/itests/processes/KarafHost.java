package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafInstance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A download of Apache Karaf, and the OSGi framework on which it runs.
 *
 * @param framework the value of {@code karaf.framework}
 */
record KarafHost(Path home, String framework) {
    /** The version that NGrid is built with. */
    static final KarafHost LATEST = new KarafHost(Path.of(System.getProperty("ngrid.stock.karaf")), "felix");

    /** The first version that NGrid supports. */
    static final KarafHost OLDEST = new KarafHost(Path.of(System.getProperty("ngrid.oldest.karaf")), "felix");

    /** A Maven repository with the bundles that Karaf would download for its feature felix-http. */
    static final String DOWNLOADS = "file:" + LATEST.home.resolveSibling("downloads") + "@id=downloads";

    KarafHost onEquinox() {
        return new KarafHost(home, "equinox");
    }

    /** Copies the installation to a new directory, as it is after the download. */
    KarafHost unpreparedCopy(Path directory) throws IOException {
        assertThat(KarafNodes.run(new ProcessBuilder("cp", "-R", home.toString(), directory.toString())))
                .isEmpty();
        assertThat(runBridge("--undo", directory.toString())).contains("no longer prepared");
        return new KarafHost(directory, framework);
    }

    static void prepare(Path home) throws IOException {
        assertThat(runBridge(home.toString())).contains("is prepared");
    }

    private static String runBridge(String... arguments) throws IOException {
        ProcessBuilder java = new ProcessBuilder(
                KarafNodes.JDK.resolve("bin/java").toString(),
                "-jar",
                "../../../features/target/ngrid-karaf-bridge.jar");
        java.command().addAll(List.of(arguments));
        return KarafNodes.run(java);
    }

    /** Selects the framework. The KAR has the feature scr of the latest Karaf only, so an older one also needs the downloads. */
    void configure(KarafInstance instance) throws IOException {
        instance.edit("custom.properties", Map.of("karaf.framework", framework));
        if (home.equals(OLDEST.home)) {
            useRepositories(instance, DOWNLOADS);
        }
    }

    /** Sets the Maven repositories. Karaf's optional additions to scr and to its own web console are in none of them. */
    static void useRepositories(KarafInstance instance, String... urls) throws IOException {
        instance.edit(
                "org.ops4j.pax.url.mvn.cfg", Map.of("org.ops4j.pax.url.mvn.repositories", String.join(", ", urls)));
        Files.writeString(instance.base().resolve("etc/org.apache.karaf.features.xml"), """
                <featuresProcessing xmlns="http://karaf.apache.org/xmlns/features-processing/v1.0.0">
                  <blacklistedBundles>
                    <bundle>mvn:org.apache.karaf.scr/*</bundle>
                    <bundle>mvn:org.apache.karaf.webconsole/*</bundle>
                    <bundle>mvn:org.apache.felix/org.apache.felix.inventory</bundle>
                    <bundle>mvn:org.apache.felix/org.apache.felix.webconsole.plugins.ds</bundle>
                  </blacklistedBundles>
                </featuresProcessing>
                """);
    }

    @Override
    public String toString() {
        return home.getFileName() + " on " + framework;
    }
}
