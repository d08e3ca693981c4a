package io.ngrid.node.backup;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.settings.UserPaths;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.view.Selection;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The main class of {@code bin/ngrid-export}. Data goes to standard output and messages to standard error, whose last
 * line begins with {@code export: OK}, {@code export: DAMAGED} or {@code export: FAILED}. The exit code is 0 only for
 * {@code OK}.
 */
public final class ExportCommand {
    private static final String USAGE =
            "usage: ngrid-export [--queue NAME | --queue topic:NAME | --map NAME] [--sequence N] [--classpath JARS] [--checkpoint]"
                    + " [DIRECTORY], where DIRECTORY is a backup, or the data directory of a node that is not running";

    private ExportCommand() {}

    public static void main(String[] arguments) {
        OutputStream out = new FileOutputStream(FileDescriptor.out); // System.out hides errors
        System.exit(run(arguments, out, System.err) ? 0 : 1);
    }

    static boolean run(String[] arguments, OutputStream out, PrintStream err) {
        try {
            Arguments parsed = Arguments.of(
                    arguments, Set.of("--queue", "--map", "--sequence", "--classpath"), Set.of("--checkpoint"));
            String directory = parsed.positional(0, System.getProperty("ngrid.data"));
            if (directory == null || parsed.positionals().size() > 1) {
                throw new IllegalArgumentException(USAGE);
            }
            err.println("Reading " + Printable.of(directory));
            Selection selection = new Selection(parsed.option("--queue"), parsed.option("--map"), null);
            Exporter export = new Exporter(
                    storage(),
                    !parsed.has("--checkpoint"),
                    classes(parsed.option("--classpath")),
                    note -> err.println(Printable.of(note)));
            String sequence = parsed.option("--sequence");
            boolean complete = true;
            if (sequence == null) {
                complete = export.run(UserPaths.of(directory), selection, out);
            } else if (selection.map() == null && sequence.matches("[1-9][0-9]{0,17}")) {
                export.runForElement(UserPaths.of(directory), selection, Long.parseLong(sequence), out);
            } else {
                throw new IllegalArgumentException("--sequence needs a positive number, and does not apply to a map");
            }
            err.println(complete ? "export: OK" : "export: DAMAGED, not everything could be read: see above");
            return complete;
        } catch (IllegalArgumentException | ConfigurationException | StorageException | UncheckedIOException e) {
            err.println("export: FAILED " + Printable.message(e.getMessage()));
            return false;
        }
    }

    static StorageFactory storage() {
        return ServiceLoader.load(StorageFactory.class, ExportCommand.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("ngrid-nqueue-storage is not on the class path"));
    }

    private static @Nullable ClassLoader classes(@Nullable String path) {
        if (path == null) {
            return null;
        }
        List<URL> urls = new ArrayList<>();
        for (String entry : path.split(File.pathSeparator, -1)) {
            if (entry.isEmpty() || !Files.exists(UserPaths.of(entry))) {
                throw new IllegalArgumentException("--classpath: " + entry + " does not exist");
            }
            try {
                urls.add(UserPaths.of(entry).toUri().toURL());
            } catch (MalformedURLException e) {
                throw new IllegalArgumentException("--classpath: " + entry + " is not a valid path", e);
            }
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ExportCommand.class.getClassLoader());
    }
}
