package io.ngrid.camel;

import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.NGridNode;
import io.ngrid.testing.TestNode;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.camel.CamelContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the plain-Java example of docs/java/camel.md. {@code JmsIT} runs the one for Karaf. */
class ManualTest {
    @Test
    void theExampleImportsAFile(@TempDir Path directory) throws Exception {
        Path inbox = Files.createDirectory(directory.resolve("inbox"));
        Files.writeString(inbox.resolve("a.csv"), "tea");

        try (TestNode grid = TestNode.start();
                URLClassLoader loader = Page.JAVA.compile(
                        directory,
                        source -> source.replace("file:inbox", "file:" + inbox),
                        "ImportRoute",
                        "PlainImports");
                CamelContext camel = (CamelContext) loader.loadClass("com.example.imports.PlainImports")
                        .getMethod("start", NGridNode.class)
                        .invoke(null, grid.node())) {
            await().until(() -> grid.map("imported", Codecs.string(), Codecs.string()).keySet().stream()
                    .anyMatch(id -> id.startsWith("a.csv/3/")));
        }
    }
}
