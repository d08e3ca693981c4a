package io.ngrid.itests.processes;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipOutputStream;

/**
 * Derives the next release from a KAR. The code is the same, and the versions rise as in a release: those of the features, of the
 * artifacts that have the project's version, of the imports from them, and optionally of the bundles that restart applications. Each access list gains two operations.
 */
final class NextKar {
    private static final String NONE = "";
    private static final String JMS = "jms|jakarta-jms";
    private static final String STABLE = "api|runtime|services|camel|outbox|" + JMS;
    private static final String NEW_RULES = "futureRead = viewer\nfutureChange = manager\n";

    private final Kar current;
    /** Matches the artifacts of the stable bundles whose versions rise. */
    private final String raisedStable;

    private final String version;
    private final UnaryOperator<String> step;

    private NextKar(Kar current, String raisedStable, UnaryOperator<String> step) {
        this.step = step;
        this.current = current;
        this.raisedStable = raisedStable;
        this.version = step.apply(current.version());
    }

    static Kar withSameApi(Kar current, Path directory) throws IOException {
        return new NextKar(current, NONE, NextKar::nextMinor).writeTo(directory);
    }

    static Kar withNewApi(Kar current, Path directory) throws IOException {
        return new NextKar(current, STABLE, NextKar::nextMinor).writeTo(directory);
    }

    /** Karaf updates the bundles of a patch release in place. */
    static Kar patch(Kar current, boolean withApi, Path directory) throws IOException {
        return new NextKar(current, withApi ? STABLE : NONE, NextKar::nextPatch).writeTo(directory);
    }

    /** A patch release with a fix in the JMS bundles. */
    static Kar jmsPatch(Kar current, Path directory) throws IOException {
        return new NextKar(current, JMS, NextKar::nextPatch).writeTo(directory);
    }

    private Kar writeTo(Path directory) throws IOException {
        String features = current.features();
        Map<String, byte[]> entries = new LinkedHashMap<>();
        entries.put(JarFile.MANIFEST_NAME, current.entries().get(JarFile.MANIFEST_NAME));
        String raisedFeatures = features.replace("\"" + current.version() + "\"", "\"" + version + "\"")
                .replace("\"ngrid-" + current.version() + "\"", "\"ngrid-" + version + "\"");
        for (String url : Kar.urls(features)) {
            byte[] content = current.artifact(url);
            if (hasProjectVersion(url) || isOneOf(raisedStable, url)) {
                String next = step.apply(versionOf(url));
                String raised = url.replace("/" + versionOf(url), "/" + next);
                raisedFeatures = raisedFeatures.replace(url + "<", raised + "<");
                if (url.contains("-acl")) {
                    content =
                            (new String(content, StandardCharsets.UTF_8) + NEW_RULES).getBytes(StandardCharsets.UTF_8);
                }
                entries.put(
                        Kar.path(raised),
                        Kar.path(url).endsWith(".jar") && !ShopCluster.isJmsApiLink(url)
                                ? raise(content, next)
                                : content);
            } else {
                entries.put(Kar.path(url), content);
            }
        }
        entries.put(Kar.path(Kar.featuresUrl(version)), raisedFeatures.getBytes(StandardCharsets.UTF_8));
        return Kar.write(directory, version, entries);
    }

    private byte[] raise(byte[] bundle, String bundleVersion) throws IOException {
        Map<String, byte[]> files = Kar.unzip(new ByteArrayInputStream(bundle));
        Manifest manifest = new Manifest(new ByteArrayInputStream(files.get(JarFile.MANIFEST_NAME)));
        Attributes headers = manifest.getMainAttributes();
        headers.putValue("Bundle-Version", bundleVersion);
        headers.computeIfPresent(
                new Attributes.Name("Import-Package"),
                (name, imports) -> imports.toString().replace(bundleRange(current.version()), bundleRange(version)));
        files.computeIfPresent(
                "io/ngrid/node/loop/version.txt", (name, old) -> version.getBytes(StandardCharsets.UTF_8));
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        manifest.write(text);
        files.put(JarFile.MANIFEST_NAME, text.toByteArray());
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        Kar.zip(files, new ZipOutputStream(jar));
        return jar.toByteArray();
    }

    private static String bundleRange(String version) {
        return "bundle-version=\"[" + minor(version) + "," + minor(nextMinor(version)) + ")\"";
    }

    private static String minor(String version) {
        return version.substring(0, version.lastIndexOf('.'));
    }

    private boolean hasProjectVersion(String url) {
        return url.startsWith("mvn:io.ngrid/") && versionOf(url).equals(current.version()) && !isOneOf(STABLE, url);
    }

    private static boolean isOneOf(String artifacts, String url) {
        return url.matches(".*/ngrid-(" + artifacts + ")/.*");
    }

    private static String versionOf(String url) {
        return url.split("/", -1)[2];
    }

    private static String nextMinor(String version) {
        String[] numbers = version.split("\\.", -1);
        return numbers[0] + "." + (Integer.parseInt(numbers[1]) + 1) + ".0";
    }

    private static String nextPatch(String version) {
        return minor(version) + "." + (Integer.parseInt(version.substring(version.lastIndexOf('.') + 1)) + 1);
    }
}
