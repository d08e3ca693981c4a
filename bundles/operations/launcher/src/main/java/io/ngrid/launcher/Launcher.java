package io.ngrid.launcher;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs an offline tool with the bundles and the settings of the container in whose {@code bin} this jar is. */
public final class Launcher {
    private final Jars jars;
    private final NodeFile node;

    private Launcher(Container container) {
        this.jars = new Jars(container);
        this.node = new NodeFile(container, jars);
    }

    /**
     * Exits with the status of the tool, or with 2 if it cannot be started.
     *
     * @param args the name of a script, then its arguments
     * @throws Throwable what the tool throws
     */
    public static void main(String[] args) throws Throwable {
        Path bin = Path.of(System.getProperty("java.class.path"))
                .toAbsolutePath()
                .resolve("..")
                .normalize();
        String command = args.length == 0 ? "ngrid-launcher" : args[0];
        List<String> arguments = List.of(args).subList(Math.min(1, args.length), args.length);
        try {
            if (arguments.contains("-h") || arguments.contains("--help")) {
                printHelp(bin.resolve(command));
            } else {
                new Launcher(Container.of(bin, System.getenv())).run(command, arguments);
            }
        } catch (IOException e) {
            System.err.println(command + ": " + e.getMessage());
            System.exit(2);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    /** A batch file has no text of its own, and shows the comment at the top of the Unix script. */
    private static void printHelp(Path script) throws IOException {
        Files.readAllLines(script).stream()
                .skip(2)
                .takeWhile(line -> line.startsWith("#"))
                .forEach(line -> System.out.println(line.replaceFirst("# ?", "")));
    }

    private void run(String command, List<String> arguments) throws Exception {
        switch (command) {
            case "ngrid-verify" -> verify(arguments);
            case "ngrid-export" -> runInNode("ExportCommand", arguments);
            case "ngrid-restore" -> restore(arguments);
            case "ngrid-tls-init" -> invoke(jars.ngrid("transport"), "io.ngrid.transport.tls.TlsInit", arguments);
            case "class-path" -> print(jars.required(arguments.toArray(String[]::new)));
            case "karaf-class-path" -> print(jars.karaf());
            default -> throw new IOException("this is not a tool; run a script such as bin/ngrid-verify");
        }
    }

    private static void print(List<String> classPath) {
        System.out.println("ngrid.path=" + String.join(File.pathSeparator, classPath));
    }

    private void verify(List<String> given) throws Exception {
        List<String> classPath = jars.ngrid("nqueue-storage");
        List<String> arguments = given;
        if (given.isEmpty()) {
            String directory = node.setting("data.directory")
                    .orElseThrow(() -> new IOException("the data directory is unknown; pass it as an argument"));
            System.err.println("Reading " + directory);
            arguments = List.of(directory);
        }
        invoke(classPath, "io.ngrid.storage.VerifyDirectory", arguments);
    }

    private void restore(List<String> arguments) throws Exception {
        node.setting("node.id").ifPresent(id -> System.setProperty("ngrid.node", id));
        runInNode("RestoreCommand", arguments);
    }

    /** A setting that cannot be read is omitted, so the tool requires it as an argument. */
    private void runInNode(String tool, List<String> given) throws Exception {
        List<String> classPath = new ArrayList<>(jars.ngrid("nqueue-storage", "node"));
        classPath.addAll(jars.kryo());
        node.setting("data.directory").ifPresent(directory -> System.setProperty("ngrid.data", directory));
        List<String> arguments = new ArrayList<>(given);
        arguments.addFirst("io.ngrid.node.backup." + tool);
        invoke(classPath, "io.ngrid.node.backup.ToolLauncher", arguments);
    }

    /** The tool runs in this JVM, so that it has the script's terminal and receives its signals. */
    private static void invoke(List<String> classPath, String mainClass, List<String> arguments)
            throws IOException, ReflectiveOperationException {
        List<URL> urls = new ArrayList<>();
        for (String jar : classPath) {
            urls.add(Path.of(jar).toUri().toURL());
        }
        ClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        System.setProperty("java.class.path", String.join(File.pathSeparator, classPath));
        Thread.currentThread().setContextClassLoader(loader);
        loader.loadClass(mainClass).getMethod("main", String[].class).invoke(null, (Object)
                arguments.toArray(String[]::new));
    }
}
