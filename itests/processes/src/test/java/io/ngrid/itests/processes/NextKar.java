package io.ngrid.itests.processes;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipOutputStream;

/**
 * Derives the next minor release from a KAR. The code is the same, and the versions rise as in a release: those of the features, of the
 * artifacts that have the project's version, of the imports from them, and optionally of {@code api} and {@code services}.
 */
final class NextKar {
    private final Kar current;
    private final boolean withApi;
    private final String version;

    private NextKar(Kar current, boolean withApi) {
        this.current = current;
        this.withApi = withApi;
        this.version = nextMinor(current.version());
    }

    static Kar withSameApi(Kar current, Path directory) throws IOException {
        return new NextKar(current, false).writeTo(directory);
    }

    static Kar withNewApi(Kar current, Path directory) throws IOException {
        return new NextKar(current, true).writeTo(directory);
    }

    private Kar writeTo(Path directory) throws IOException {
        String features = current.features();
        Map<String, byte[]> entries = new LinkedHashMap<>();
        entries.put(JarFile.MANIFEST_NAME, current.entries().get(JarFile.MANIFEST_NAME));
        String raisedFeatures = features.replace("\"" + current.version() + "\"", "\"" + version + "\"")
                .replace("\"ngrid-" + current.version() + "\"", "\"ngrid-" + version + "\"");
        for (String url : Kar.urls(features)) {
            byte[] content = current.artifact(url);
            if (hasProjectVersion(url) || (withApi && isApiOrServices(url))) {
                String next = nextMinor(versionOf(url));
                String raised = url.replace("/" + versionOf(url), "/" + next);
                raisedFeatures = raisedFeatures.replace(url + "<", raised + "<");
                entries.put(Kar.path(raised), Kar.path(url).endsWith(".jar") ? raise(content, next) : content);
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
        return url.startsWith("mvn:io.ngrid/") && versionOf(url).equals(current.version()) && !isApiOrServices(url);
    }

    private static boolean isApiOrServices(String url) {
        return url.contains("/ngrid-api/") || url.contains("/ngrid-services/");
    }

    private static String versionOf(String url) {
        return url.split("/", -1)[2];
    }

    private static String nextMinor(String version) {
        String[] numbers = version.split("\\.", -1);
        return numbers[0] + "." + (Integer.parseInt(numbers[1]) + 1) + ".0";
    }
}
