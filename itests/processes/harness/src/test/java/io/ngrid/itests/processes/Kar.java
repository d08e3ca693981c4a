package io.ngrid.itests.processes;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** A KAR file of NGrid. */
final class Kar {
    private static final Pattern URL = Pattern.compile("mvn:[^<]+");

    private final Path file;
    private final String version;
    private final Map<String, byte[]> entries;

    private Kar(Path file, Map<String, byte[]> entries) {
        this.file = file;
        this.version = name().substring("ngrid-features-".length());
        this.entries = entries;
    }

    /** The KAR of this build. */
    static Kar built() throws IOException {
        Path file = Path.of(System.getProperty("ngrid.kar"));
        return new Kar(file, unzip(Files.newInputStream(file)));
    }

    static Kar write(Path directory, String version, Map<String, byte[]> entries) throws IOException {
        Path file = directory.resolve("ngrid-features-" + version + ".kar");
        zip(entries, new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file))));
        return new Kar(file, entries);
    }

    /** A copy in a new directory, in which the files of one bundle are changed. */
    Kar withBundle(String artifact, Consumer<Map<String, byte[]>> change, Path parent) throws IOException {
        String url = "mvn:io.ngrid/" + artifact + "/" + version;
        Map<String, byte[]> files = unzip(new ByteArrayInputStream(artifact(url)));
        change.accept(files);
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        zip(files, new ZipOutputStream(jar));
        Map<String, byte[]> changed = new LinkedHashMap<>(entries);
        changed.put(path(url), jar.toByteArray());
        return write(Files.createTempDirectory(parent, "changed kar"), version, changed);
    }

    Path file() {
        return file;
    }

    /** The name that {@code kar:list} shows. */
    String name() {
        return file.getFileName().toString().replaceFirst("\\.kar$", "");
    }

    /** The Maven version of its features. */
    String version() {
        return version;
    }

    Map<String, byte[]> entries() {
        return entries;
    }

    /** The content of the artifact with this {@code mvn:} URL. */
    byte[] artifact(String url) {
        return Objects.requireNonNull(entries.get(path(url)), () -> url + " is not in " + file);
    }

    String features() {
        return new String(artifact(featuresUrl(version)), StandardCharsets.UTF_8);
    }

    static String featuresUrl(String version) {
        return "mvn:io.ngrid/ngrid-features/" + version + "/xml/features";
    }

    /** The URLs of all bundles and files in a feature repository. */
    static List<String> urls(String features) {
        return URL.matcher(features).results().map(MatchResult::group).toList();
    }

    /** The entry for {@code mvn:group/artifact/version[/type/classifier]}. */
    static String path(String url) {
        String[] part = url.substring("mvn:".length()).split("/", -1);
        String suffix = part.length == 3 ? ".jar" : "-" + part[4] + "." + part[3];
        return String.join(
                "/", "repository", part[0].replace('.', '/'), part[1], part[2], part[1] + "-" + part[2] + suffix);
    }

    /** The files of a KAR or a jar, in their order: the manifest must stay first. Closes the stream. */
    static Map<String, byte[]> unzip(InputStream archive) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>();
        try (ZipInputStream in = new ZipInputStream(new BufferedInputStream(archive))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (!entry.isDirectory()) {
                    entries.put(entry.getName(), in.readAllBytes());
                }
            }
        }
        return entries;
    }

    /** Closes the stream. */
    static void zip(Map<String, byte[]> entries, ZipOutputStream out) throws IOException {
        try (out) {
            out.setLevel(Deflater.NO_COMPRESSION); // most of the content consists of jars
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
    }
}
