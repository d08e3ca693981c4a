package io.ngrid.itests.processes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;

/** Assembles the KAR of {@link Release#LEVEL_5}. The README of its fixtures says where each part comes from. */
final class Level5Kar {
    private static final String VERSION = "0.2.0-SNAPSHOT";
    private static final String MANIFEST = "Manifest-Version: 1.0\r\nKaraf-Feature-Start: false\r\n\r\n";
    private static final List<Path> SOURCES = List.of(
            Release.LEVEL_5.sources().resolve("kar"),
            Release.LEVEL_5.sources().resolve("jars"),
            Path.of("target/level-5-libraries"));

    private Level5Kar() {}

    static Kar assemble(Kar built, Path directory) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        entries.put(JarFile.MANIFEST_NAME, MANIFEST.getBytes(StandardCharsets.UTF_8));
        byte[] features = read(Kar.featuresUrl(VERSION));
        entries.put(Kar.path(Kar.featuresUrl(VERSION)), features);
        for (String url : Kar.urls(new String(features, StandardCharsets.UTF_8))) {
            if (!isOfKaraf(url) && !url.contains("/ngrid-example-")) {
                entries.put(Kar.path(url), read(url));
            }
        }
        for (String url : Kar.urls(built.features())) {
            if (isOfKaraf(url)) {
                entries.put(Kar.path(url), built.artifact(url));
            }
        }
        return Kar.write(directory, VERSION, entries);
    }

    /** The bundles of Karaf's feature scr must match the Karaf that the test runs. */
    private static boolean isOfKaraf(String url) {
        return url.startsWith("mvn:org.osgi/") || url.startsWith("mvn:org.apache.");
    }

    private static byte[] read(String url) throws IOException {
        Path name = Path.of(Kar.path(url)).getFileName();
        for (Path directory : SOURCES) {
            if (Files.exists(directory.resolve(name))) {
                return Files.readAllBytes(directory.resolve(name));
            }
        }
        throw new NoSuchFileException(name + " is in none of " + SOURCES + "; run this test with ./mvnw verify");
    }
}
