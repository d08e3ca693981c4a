package io.ngrid.management.osgi;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ngrid.management.installer.RestartPreview;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.jar.JarInputStream;
import java.util.jar.Manifest;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * A KAR that has been checked to be a complete release of NGrid.
 *
 * @param level the highest feature level that the release supports
 * @param bundles the {@link RestartPreview#id} of each of its bundles, except the examples
 */
record ReleaseArchive(String version, int level, Set<String> bundles) {
    private static final Pattern FEATURES =
            Pattern.compile("repository/io/ngrid/ngrid-features/([0-9][\\w.-]*)/ngrid-features-\\1-features\\.xml");
    private static final Pattern ARTIFACT =
            Pattern.compile("mvn:io\\.ngrid/(?!ngrid-example)([\\w-]+)/([\\w.-]+)(?:/(\\w+)/([\\w-]+))?");
    private static final String LEVELS = "io.ngrid.spi.FeatureLevel";

    /** Throws {@link IOException} with what is wrong. */
    static ReleaseArchive read(Path file) throws IOException {
        try (JarFile kar = new JarFile(file.toFile(), false)) {
            for (ZipEntry entry : Collections.list(kar.entries())) {
                verify(kar, entry);
            }
            List<MatchResult> repositories = kar.stream()
                    .flatMap(entry -> FEATURES.matcher(entry.getName()).results())
                    .toList();
            Manifest manifest = kar.getManifest();
            if (repositories.size() != 1
                    || manifest == null
                    || !"false".equals(manifest.getMainAttributes().getValue("Karaf-Feature-Start"))) {
                throw new IOException("it is not the KAR of one NGrid release, such as ngrid-features-1.6.0.kar");
            }
            String version = repositories.getFirst().group(1);
            String features = new String(content(kar, repositories.getFirst().group()), UTF_8);
            Set<String> bundles = new HashSet<>();
            for (MatchResult artifact : ARTIFACT.matcher(features).results().toList()) {
                String suffix = artifact.group(3) == null ? ".jar" : "-" + artifact.group(4) + "." + artifact.group(3);
                String name = path(artifact.group(1), artifact.group(2), suffix);
                byte[] content = content(kar, name);
                if (suffix.endsWith(".jar")) {
                    if (!isCompleteJar(content)) {
                        throw new IOException(name + " is truncated");
                    }
                    bundleId(content).ifPresent(bundles::add);
                }
            }
            return new ReleaseArchive(version, level(content(kar, path("ngrid-spi", version, ".jar"))), bundles);
        }
    }

    private static Optional<String> bundleId(byte[] jar) throws IOException {
        try (JarInputStream in = new JarInputStream(new ByteArrayInputStream(jar), false)) {
            return Optional.ofNullable(in.getManifest())
                    .map(Manifest::getMainAttributes)
                    .map(headers -> RestartPreview.id(
                            headers.getValue("Bundle-SymbolicName"),
                            String.valueOf(headers.getValue("Bundle-Version"))));
        }
    }

    private static String path(String artifact, String version, String suffix) {
        return "repository/io/ngrid/" + artifact + "/" + version + "/" + artifact + "-" + version + suffix;
    }

    private static void verify(JarFile kar, ZipEntry entry) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(kar.getInputStream(entry), new CRC32())) {
            in.transferTo(OutputStream.nullOutputStream());
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new IOException(entry.getName() + " has a wrong checksum");
            }
        }
    }

    /** Karaf reads only a bundle's manifest before it uninstalls the old one. A jar ends with this record, unless it has a comment. */
    private static boolean isCompleteJar(byte[] jar) {
        int end = jar.length - JarFile.ENDHDR;
        return end >= 0 && ByteBuffer.wrap(jar).order(ByteOrder.LITTLE_ENDIAN).getInt(end) == JarFile.ENDSIG;
    }

    private static byte[] content(JarFile kar, String name) throws IOException {
        ZipEntry entry = kar.getEntry(name);
        if (entry == null) {
            throw new IOException(name + " is missing");
        }
        try (InputStream in = kar.getInputStream(entry)) {
            return in.readAllBytes();
        }
    }

    /** Reads the constant that the release itself uses. That also shows whether this JVM can load its classes. */
    private static int level(byte[] spi) throws IOException {
        try (ZipInputStream jar = new ZipInputStream(new ByteArrayInputStream(spi))) {
            for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
                if (entry.getName().equals(LEVELS.replace('.', '/') + ".class")) {
                    return new SingleClass()
                            .define(jar.readAllBytes())
                            .getField("LATEST")
                            .getInt(null);
                }
            }
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IOException("this JVM cannot load its classes: " + e, e);
        }
        throw new IOException("its bundle ngrid-spi names no feature level");
    }

    private static final class SingleClass extends ClassLoader {
        SingleClass() {
            super(null);
        }

        Class<?> define(byte[] content) {
            return defineClass(LEVELS, content, 0, content.length);
        }
    }
}
