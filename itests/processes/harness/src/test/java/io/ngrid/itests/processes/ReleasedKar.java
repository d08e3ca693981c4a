package io.ngrid.itests.processes;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipOutputStream;

/** Assembles the KAR of the last release. The README of its fixtures says where each part comes from. */
final class ReleasedKar {
    private static final String MANIFEST = "Manifest-Version: 1.0\r\nKaraf-Feature-Start: false\r\n\r\n";

    private final List<Path> sources;

    private ReleasedKar(Release release) {
        sources = List.of(
                release.sources().resolve("kar"),
                release.sources().resolve("jars"),
                Path.of("target/level-" + release.level() + "-libraries"));
    }

    static Kar assemble(Release release, Kar built, Path directory) throws IOException {
        return new ReleasedKar(release).write(version(release), built, directory);
    }

    private static String version(Release release) throws IOException {
        try (Stream<Path> files = Files.list(release.sources().resolve("kar"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith("-features.xml"))
                    .map(name -> name.replaceFirst("ngrid-features-(.*)-features\\.xml", "$1"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private Kar write(String version, Kar built, Path directory) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        entries.put(JarFile.MANIFEST_NAME, MANIFEST.getBytes(StandardCharsets.UTF_8));
        byte[] features = read(fileName(Kar.featuresUrl(version)));
        entries.put(Kar.path(Kar.featuresUrl(version)), features);
        for (String url : Kar.urls(new String(features, StandardCharsets.UTF_8))) {
            // The same version of this bundle has the same content, which StableBundlesTest checks.
            if (url.contains("/ngrid-opentelemetry/")) {
                entries.put(Kar.path(url), built.artifact(url));
            } else if (!isOfKaraf(url) && !url.contains("/ngrid-example-")) {
                String name = fileName(url);
                entries.put(
                        Kar.path(url),
                        name.endsWith(".jar") ? withLibraries(url.split("/", -1)[1], read(name)) : read(name));
            }
        }
        for (String url : Kar.urls(built.features())) {
            if (isOfKaraf(url)) {
                entries.put(Kar.path(url), built.artifact(url));
            }
        }
        return Kar.write(directory, version, entries);
    }

    /** The bundles of Karaf's feature scr must match the Karaf that the test runs. */
    private static boolean isOfKaraf(String url) {
        return url.matches("mvn:org\\.(osgi|apache\\.felix|apache\\.karaf)[./].*");
    }

    /** Adds the embedded jars that the fixture omits. Where bundles embed different versions of one, each has a directory for it. */
    private byte[] withLibraries(String artifact, byte[] bundle) throws IOException {
        Map<String, byte[]> files = Kar.unzip(new ByteArrayInputStream(bundle));
        String classPath = new Manifest(new ByteArrayInputStream(files.get(JarFile.MANIFEST_NAME)))
                .getMainAttributes()
                .getValue("Bundle-ClassPath");
        if (classPath == null) {
            return bundle;
        }
        for (String library : classPath.split(",", -1)) {
            if (library.endsWith(".jar") && !files.containsKey(library)) {
                files.put(library, read(artifact + "/" + library, library));
            }
        }
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        Kar.zip(files, new ZipOutputStream(jar));
        return jar.toByteArray();
    }

    private static String fileName(String url) {
        return Path.of(Kar.path(url)).getFileName().toString();
    }

    /** Reads the first of these files that exists. */
    private byte[] read(String... names) throws IOException {
        for (String name : names) {
            for (Path directory : sources) {
                if (Files.exists(directory.resolve(name))) {
                    return Files.readAllBytes(directory.resolve(name));
                }
            }
        }
        throw new NoSuchFileException(
                List.of(names) + " is in none of " + sources + "; run this test with ./mvnw verify");
    }
}
