package io.ngrid.bridge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prepares an installation of Karaf 4.4 for Java 25: copies this jar to {@code lib/boot}, and adds a line to each {@code setenv} script. */
public final class Preparation {
    static final String JAR = "ngrid-karaf-bridge.jar";

    private static final String USAGE = "usage: java -jar " + JAR + " [--undo] KARAF_HOME";
    private static final String MARKER = "Added by " + JAR;
    private static final Pattern ADDED_LINE = Pattern.compile("(?m)^.*" + Pattern.quote(MARKER) + ".*\\R?");
    private static final Pattern MAIN_JAR = Pattern.compile("org\\.apache\\.karaf\\.main-(\\d+\\.\\d+\\.\\d+).*\\.jar");

    /** Earlier releases of 4.4 export no package of Java 25, and their ASM cannot read its classes. */
    private static final Version OLDEST = Version.parse("4.4.8");

    private static final Version FIRST_FOR_JAVA_25 = Version.parse("4.5.0");

    private final Path home;
    private final Path mainJar;
    private final Version version;

    private Preparation(Path home, Path mainJar, Version version) {
        this.home = home;
        this.mainJar = mainJar;
        this.version = version;
    }

    /**
     * Exits with status 1 if the installation cannot be changed, and with 2 if the arguments are wrong.
     *
     * @param args the directory of the installation, and optionally {@code --undo}
     */
    public static void main(String[] args) {
        List<String> arguments = new ArrayList<>(List.of(args));
        boolean undo = arguments.remove("--undo");
        if (arguments.contains("--help") || arguments.contains("-h")) {
            IO.println("Prepares Karaf 4.4 for Java 25, or reverses that.\n\n" + USAGE);
        } else if (arguments.size() != 1 || arguments.getFirst().startsWith("-")) {
            exit(2, USAGE);
        } else {
            Path home = Path.of(arguments.getFirst()).toAbsolutePath().normalize();
            try {
                Preparation karaf = of(home);
                IO.println(undo ? karaf.undo() : karaf.prepare());
            } catch (IllegalArgumentException e) {
                exit(1, JAR + ": " + e.getMessage());
            } catch (IOException e) {
                exit(1, JAR + ": cannot change " + home + " (" + e + "); correct that, and repeat the command");
            }
        }
    }

    private static void exit(int status, String message) {
        System.err.println(message);
        System.exit(status);
    }

    private String prepare() throws IOException {
        String name = "Karaf " + version + " in " + home;
        if (version.compareTo(FIRST_FOR_JAVA_25) >= 0 || isDistribution()) {
            return name + " runs on Java 25 as it is. Nothing was changed.";
        }
        if (version.compareTo(OLDEST) < 0) {
            throw new IllegalArgumentException(name + " cannot run on Java 25; use Karaf " + OLDEST + " or later");
        }
        replace(mainJar.resolveSibling(JAR), Files.readAllBytes(ownJar()));
        // KARAF_OPTS follows Karaf's own options, except in the JVM that bin/instance starts.
        setLine(
                "setenv",
                "export KARAF_OPTS=\"${KARAF_OPTS-} " + jvmOptions() + "\"; [ \"${PROGNAME-}\" != instance ] || "
                        + "export _JAVA_OPTIONS=\"${_JAVA_OPTIONS-} $KARAF_OPTS\" # " + MARKER + "\n");
        setLine("setenv.bat", "set \"KARAF_OPTS=%KARAF_OPTS% " + jvmOptions() + "\" & rem " + MARKER + "\r\n");
        return name + " is prepared for Java 25, from its next start.\nThe changes are lib/boot/" + JAR
                + ", and the last line of bin/setenv and bin/setenv.bat. The option --undo reverses them.";
    }

    private String undo() throws IOException {
        if (isDistribution()) {
            throw new IllegalArgumentException(home + " is NGrid's distribution, which cannot run without this jar");
        }
        setLine("setenv", "");
        setLine("setenv.bat", "");
        return Files.deleteIfExists(mainJar.resolveSibling(JAR))
                ? "Karaf in " + home + " is no longer prepared for Java 25."
                : "Karaf in " + home + " was not prepared for Java 25.";
    }

    /** NGrid's distribution has the jar, and its scripts have the options. */
    private boolean isDistribution() throws IOException {
        Path script = home.resolve("bin/karaf");
        return Files.exists(script) && read(script).contains(jvmOptions());
    }

    private static Preparation of(Path home) throws IOException {
        Path boot = home.resolve("lib/boot");
        if (Files.isDirectory(boot)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(boot)) {
                for (Path file : files) {
                    Matcher name = MAIN_JAR.matcher(file.getFileName().toString());
                    if (name.matches()) {
                        return new Preparation(home, file, Version.parse(name.group(1)));
                    }
                }
            }
        }
        throw new IllegalArgumentException(
                home + " is not an installation of Karaf; name the directory that contains bin and lib/boot");
    }

    /** Removes the line of an earlier run from a script, and appends this text, so that no assignment of the operator overrides it. */
    private void setLine(String script, String line) throws IOException {
        Path file = home.resolve("bin").resolve(script);
        String old = Files.exists(file) ? read(file) : "";
        String rest = ADDED_LINE.matcher(old).replaceAll("");
        String separator = rest.isEmpty() || rest.endsWith("\n") || line.isEmpty() ? "" : "\n";
        String text = rest + separator + line;
        if (text.equals(old)) {
            return;
        }
        if (text.isEmpty()) {
            Files.delete(file);
        } else {
            replace(Files.exists(file) ? file.toRealPath() : file, text.getBytes(ISO_8859_1));
        }
    }

    /** This charset keeps every byte of a script, whatever its encoding is. */
    private static String read(Path script) throws IOException {
        return Files.readString(script, ISO_8859_1);
    }

    /** A kill or a full disk leaves the old file, and a running Karaf keeps reading it. */
    private void replace(Path file, byte[] content) throws IOException {
        Path draft = file.resolveSibling("." + file.getFileName() + ".new");
        // A new file takes the owner and permissions of one of Karaf's, so that Karaf's user can read it.
        Path model = Files.exists(file) ? file : mainJar;
        try {
            Files.copy(model, draft, COPY_ATTRIBUTES, REPLACE_EXISTING);
            Files.write(draft, content);
            Files.move(draft, file, ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Returns the options that Karaf's JVM needs. */
    private static String jvmOptions() {
        try (JarFile own = new JarFile(ownJar().toFile())) {
            return own.getManifest().getMainAttributes().getValue("NGrid-Jvm-Options");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path ownJar() {
        return Path.of(URI.create(Preparation.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
    }
}
