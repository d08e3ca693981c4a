package io.ngrid.itests.amqp;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/** NGrid's JMS client libraries, as this build has packaged them. */
enum ClientLibrary {
    JAKARTA("jakarta.jms", "jakarta-jms-client"),
    JAVAX("javax.jms", "jms-client");

    /** The start of the names of the classes that a library has copied. */
    static final String SHADED = "io.ngrid.jms.shaded.";

    /** NGrid's own classes in the Jakarta library of release 1.12.0. Before this build's jar, they use its copies of Qpid JMS and Netty. */
    static final Path LAST_RELEASE = Path.of("src/test/resources/jakarta-jms-client-1.12.0.jar");

    private final String api;
    private final String module;

    ClientLibrary(String api, String module) {
        this.api = api;
        this.module = module;
    }

    /** The package of its JMS API. */
    String api() {
        return api;
    }

    Path jar() {
        return built("ngrid-" + module + "-" + System.getProperty("ngrid.version") + ".jar");
    }

    /** The executable jar of {@code ngrid-move-backlog}. */
    static Path moveBacklogJar() {
        return Path.of(JAKARTA.jar().toString().replaceFirst("\\.jar$", "-move-backlog.jar"));
    }

    /** The jar, and the dependencies that an application inherits from the published POM. */
    List<Path> classPath() throws XPathExpressionException {
        XPath xpath = XPathFactory.newDefaultInstance().newXPath();
        NodeList inherited = (NodeList) xpath.evaluate(
                "//*[name() = 'dependency'][not(*[name() = 'optional'] = 'true' or *[name() = 'scope'] = 'provided')]",
                new InputSource(built("flattened.pom").toUri().toString()),
                XPathConstants.NODESET);
        List<Path> jars = new ArrayList<>(List.of(jar()));
        for (int i = 0; i < inherited.getLength(); i++) {
            String name = xpath.evaluate(
                    "concat(*[name() = 'artifactId'], '-', *[name() = 'version'], '.jar')", inherited.item(i));
            jars.add(testClassPath().stream()
                    .filter(entry -> entry.endsWith(name))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(name + " is not on the class path of the test")));
        }
        return jars;
    }

    /** Stock Qpid JMS for the same API. */
    Path stockClient() {
        return Path.of("target", api.replace('.', '-'), "qpid-jms-client.jar");
    }

    private Path built(String file) {
        return Path.of("../../bundles/messaging", module, "target", file);
    }

    static List<Path> testClassPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .toList();
    }

    static List<Path> jarsIn(String directory) throws IOException {
        try (Stream<Path> jars = Files.list(Path.of(directory))) {
            return jars.sorted().toList();
        }
    }
}
