package io.ngrid.itests.processes;

import io.ngrid.spi.FeatureLevel;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** A version of NGrid whose files are among the fixtures. A {@link PlainNode} runs only on this build and on {@link #LAST}. */
enum Release {
    /** This build. */
    CURRENT("", FeatureLevel.LATEST),
    /** Commit d84c0a2, the oldest release whose files are still supported. */
    FORMAT_1("format-1-d84c0a2", 0),
    /** A development build, commit 4bd06e3f. */
    LEVEL_1("level-1-4bd06e3f", 1),
    /** A development build, commit 2248a832. */
    LEVEL_2("level-2-2248a832", 2),
    /** A development build, commit bf6ed663. */
    LEVEL_3("level-3-bf6ed663", 3),
    /** A development build, commit d7078060. */
    LEVEL_4("level-4-d7078060", 4),
    /** Commit ea0598a1, the last before release 1.0.0. */
    LEVEL_5("level-5-ea0598a1", 5),
    /** Release 1.0.0, commit b89b2f20. */
    LEVEL_6("level-6-b89b2f20", 6),
    /** A development build, commit 00274644. */
    LEVEL_7("level-7-00274644", 7),
    /** Release 1.2.0, commit 86677a2c. */
    LEVEL_8("level-8-86677a2c", 8),
    /** Release 1.4.0, commit 219de299. */
    LEVEL_9("level-9-219de299", 9),
    /** Release 1.5.0, commit 8116bad9. */
    LEVEL_10("level-10-8116bad9", 10),
    /** Release 1.6.0, commit 5224576e. */
    LEVEL_11("level-11-5224576e", 11),
    /** Release 1.9.0, commit 8f113909e. */
    LEVEL_12("level-12-8f113909e", 12),
    /** Release 1.10.0, commit 458b300d5. */
    LEVEL_13("level-13-458b300d5", 13),
    /** Release 1.11.0, commit b15f1c1af. */
    LEVEL_14("level-14-b15f1c1af", 14),
    /** Release 1.12.0, commit 7c56aa2c2. */
    LEVEL_15("level-15-7c56aa2c2", 15);

    /** The release before this build, and the only one whose jars are kept. Its level may equal that of this build. */
    static final Release LAST = LEVEL_15;

    /** The predecessor of {@link #LAST}, which also serves at this level. */
    static final Release BEFORE_LAST = values()[LAST.ordinal() - 1];

    private final String fixtures;
    private final int level;

    Release(String fixtures, int level) {
        this.fixtures = fixtures;
        this.level = level;
    }

    /** The highest feature level that it supports. */
    int level() {
        return level;
    }

    /** Whether an upgrade from it to this build raises the feature level. */
    boolean hasLowerLevel() {
        return level < CURRENT.level;
    }

    /** Whether this build serves at its level, instead of only replaying it. */
    boolean hasServedLevel() {
        return level >= FeatureLevel.OLDEST_SERVED;
    }

    /** The release that this process runs on. */
    static Release running() {
        return valueOf(System.getProperty("plain.release"));
    }

    /**
     * The class path of its processes. The last release uses the test classes and third-party jars of this build, with
     * its own NGrid jars.
     */
    String classPath() {
        String current = System.getProperty("java.class.path");
        if (this == CURRENT) {
            return current;
        }
        Stream<String> others = Arrays.stream(current.split(File.pathSeparator)).filter(Release::isTestOrLibrary);
        return Stream.concat(jars(), others).collect(Collectors.joining(File.pathSeparator));
    }

    /** The harness and the bundles are jars, or directories where an IDE runs the tests. */
    private static boolean isTestOrLibrary(String element) {
        Path path = Path.of(element);
        return Files.exists(path.resolve(Release.class.getName().replace('.', '/') + ".class"))
                || (!Files.isDirectory(path)
                        && !path.getFileName().toString().matches("ngrid-(?!testkit|processes-harness).*"));
    }

    private Stream<String> jars() {
        try (Stream<Path> jars = Files.list(fixture("jars"))) {
            return jars.map(Path::toString).sorted().toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The directory of an old release's fixtures in the source tree. */
    Path sources() {
        return Path.of("../../releases", fixtures).toAbsolutePath().normalize();
    }

    /** Unpacks its backup below the directory. */
    Path backup(Path directory) throws IOException {
        Path backup = directory.resolve("backup");
        PackedDirectory.unpack(fixture("backup.zip"), backup);
        return backup;
    }

    /** Unpacks its export into the directory. */
    Path export(Path directory) throws IOException {
        Path export = directory.resolve("export");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(fixture("export.jsonl.gz")))) {
            Files.copy(in, export);
        }
        return export;
    }

    /** A file or directory among the fixtures of an old release. */
    Path fixture(String name) {
        Path file = sources().resolve(name);
        if (Files.notExists(file)) {
            throw new IllegalArgumentException("there is no fixture " + file);
        }
        return file;
    }
}
