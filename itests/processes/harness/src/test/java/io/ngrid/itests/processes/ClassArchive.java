package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.Ledger;
import io.ngrid.testkit.Ports;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * A class data sharing archive for {@link PlainNode}s of this build, which saves a third of the processor time of a short-lived node. Each
 * test JVM records its own on first use, because an archive is valid for one JDK and one set of jars.
 */
final class ClassArchive {
    private static List<String> options;

    private ClassArchive() {}

    /** The JVM options that set the class path and select the archive. A JVM that cannot use the archive starts without it. */
    static synchronized List<String> options() {
        // The default build starts too few nodes to make up for the recording.
        if (System.getProperty("ngrid.test.excludedTags", "").contains("slow")) {
            return List.of("-cp", Release.CURRENT.classPath());
        }
        if (options == null) {
            try {
                options = create(Files.createTempDirectory(Path.of("target").toAbsolutePath(), "class-archive-"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return options;
    }

    /** Records the classes that the leader of two nodes loads. */
    private static List<String> create(Path directory) throws IOException {
        Path archive = directory.resolve("node.jsa");
        archive.toFile().deleteOnExit();
        String classPath = asJars(Release.CURRENT.classPath(), directory);
        int[] ports = Ports.free(2);
        String peers = "127.0.0.1:" + ports[0] + ",127.0.0.1:" + ports[1];
        List<PlainProcess> nodes = new ArrayList<>();
        try {
            for (int i = 0; i < ports.length; i++) {
                List<String> jvm = new ArrayList<>(PlainCluster.SMALL);
                jvm.addAll(List.of("-cp", classPath));
                if (i == 1) {
                    jvm.add("-XX:ArchiveClassesAtExit=" + archive);
                }
                nodes.add(new PlainProcess(
                        "node-" + (i + 1), ports[i], peers, directory, Release.CURRENT, List.of(), jvm));
            }
            useAndStop(nodes.get(1), directory);
        } finally {
            nodes.forEach(PlainProcess::kill);
        }
        return List.of("-XX:SharedArchiveFile=" + archive, "-cp", classPath);
    }

    private static void useAndStop(PlainProcess node, Path directory) throws IOException {
        Path taken = directory.resolve("taken");
        node.send("produce " + directory.resolve("offered") + " 1 1 0 0");
        node.send("put " + directory.resolve("put"));
        node.send("consume " + taken);
        await("the nodes in " + directory + " deliver an element")
                .atMost(PlainCluster.LONG)
                .failFast(() -> !node.isAlive())
                .until(() -> !Ledger.read(taken).lines().isEmpty());
        node.query("finish");
        node.query("hash");
        node.stop();
    }

    /** Replaces each directory of a class path by a jar, because the JVM archives only classes from jars. */
    private static String asJars(String classPath, Path directory) {
        List<String> jars = new ArrayList<>();
        for (String element : classPath.split(File.pathSeparator, -1)) {
            if (Files.isRegularFile(Path.of(element))) {
                jars.add(element);
            } else if (!element.isEmpty() && Files.isDirectory(Path.of(element))) {
                File jar = directory.resolve(jars.size() + ".jar").toFile();
                jar.deleteOnExit();
                int status = ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "-c0Mf", jar.toString(), "-C", element, ".");
                assertThat(status).as("jar of " + element).isZero();
                jars.add(jar.toString());
            }
        }
        return String.join(File.pathSeparator, jars);
    }
}
