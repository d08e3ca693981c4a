package io.ngrid.power;

import io.ngrid.api.Durability;
import io.ngrid.power.node.NodeMain;
import io.ngrid.testkit.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * The command line of a node process. Starting JVMs is most of the cost of a cut, so they share a class data archive, which a
 * short run of one node creates.
 */
final class NodeJvm {
    private static final String WARM_UP = "warm-up";

    private final String classPath;
    private final Path archive;

    NodeJvm(Workspace workspace) throws IOException, InterruptedException {
        classPath = packClassPath(workspace);
        archive = workspace.scratch("classes.jsa");
        try (Events events = new Events(new Ledger(), workspace.scratch(WARM_UP + ".txt"))) {
            createArchive(workspace, events);
        }
    }

    List<String> command(String node, int port, String peers, Path data, Durability durability) {
        return command("-XX:SharedArchiveFile=" + archive, node, port, peers, data, durability);
    }

    private List<String> command(
            String archiveOption, String node, int port, String peers, Path data, Durability durability) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                archiveOption,
                "-Xlog:disable", // the JVM logs to the standard output, which carries the events
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData", // a killed JVM would leave that file behind
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
                "-cp",
                classPath,
                NodeMain.class.getName(),
                node,
                String.valueOf(port),
                peers,
                data.toString(),
                durability.name());
    }

    /** The JVM archives only classes from jars. The copies also isolate the run from a build in the same working tree. */
    private static String packClassPath(Workspace workspace) throws IOException {
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        List<String> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path", "").split(File.pathSeparator, -1)) {
            Path jar = workspace.scratch(jars.size() + ".jar");
            if (Files.isRegularFile(Path.of(entry))) {
                Files.copy(Path.of(entry), jar);
            } else if (tool.run(System.out, System.err, "c0Mf", jar.toString(), "-C", entry, ".") != 0) {
                throw new IOException("cannot pack the class path entry " + entry);
            }
            jars.add(jar.toString());
        }
        return String.join(File.pathSeparator, jars);
    }

    /** The JVM writes the archive when it exits. */
    private void createArchive(Workspace workspace, Events events) throws IOException, InterruptedException {
        int port = Ports.free(1)[0];
        List<String> command = command(
                "-XX:ArchiveClassesAtExit=" + archive,
                WARM_UP,
                port,
                "127.0.0.1:" + port,
                workspace.scratch(WARM_UP),
                Durability.FSYNC);
        NodeProcess process = new NodeProcess(command, workspace.evidence(WARM_UP + ".log"), events.of(WARM_UP));
        try {
            process.send("start\nproduce p 32768\nconsume c\ncompacted 60\nelements\nentries\nverify\napplied 0");
            events.await("the warm-up node", () -> events.answer(WARM_UP, "applied") != null);
            process.closeInput();
            events.drain(List.of(WARM_UP));
        } finally {
            process.kill();
        }
    }
}
