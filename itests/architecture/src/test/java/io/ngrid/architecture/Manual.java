package io.ngrid.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Access to the manual and to the repository files that it describes. */
final class Manual {
    static final Path ROOT = root();

    /** The groups are the indentation, the language and the content. */
    static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^( *)```([^\n]*)\n(.*?)^\\1```$");

    private static final List<Path> FILES = listFiles();

    private Manual() {}

    /** Files outside build output and hidden directories whose path, relative to the root, matches {@code regex}. */
    static List<Path> files(String regex) {
        Pattern pattern = Pattern.compile(regex);
        return FILES.stream()
                .filter(file -> pattern.matcher(name(file)).matches())
                .toList();
    }

    /** The path relative to the root, with forward slashes. */
    static String name(Path file) {
        return ROOT.relativize(file).toString().replace('\\', '/');
    }

    static String read(String name) {
        return read(ROOT.resolve(name));
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(file.toString(), e);
        }
    }

    static List<MatchResult> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }

    private static Path root() {
        Path here = Path.of("").toAbsolutePath();
        return Files.exists(here.resolve("docs")) ? here : here.resolve("../..").normalize();
    }

    private static List<Path> listFiles() {
        List<Path> files = new ArrayList<>();
        try {
            Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                    boolean skip = name(directory).matches("(.*/)?(target|node_modules|\\.[^/]+)");
                    return skip ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    files.add(file);
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files.stream().sorted().toList();
    }
}
