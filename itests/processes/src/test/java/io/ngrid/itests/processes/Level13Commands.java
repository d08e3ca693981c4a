package io.ngrid.itests.processes;

import io.ngrid.api.NGridNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands of a {@link PlainNode} that need classes which {@link Release#LEVEL_12} lacks. Each is echoed when it has completed.
 *
 * <pre>
 * stock-dialects PREFIX  writes the DialectFixture
 * stock-dropped PREFIX   like stock-occurrence, while another schedule drops its occurrence
 * probe-dialects FILE    writes its probe, and the lines of probe-coordination, to a file
 * stock-damage STEP      runs a step of the DamageFixture
 * probe-damage FILE      writes its probe to a file
 * </pre>
 */
final class Level13Commands {
    private Level13Commands() {}

    static void run(NGridNode node, String[] command) throws IOException, InterruptedException {
        switch (command[0]) {
            case "stock-dialects" -> new DialectFixture(node, command[1]).write();
            case "stock-dropped" -> new DialectFixture(node, command[1]).writeDroppedOccurrence();
            case "probe-dialects" -> Files.write(Path.of(command[1]), probe(node));
            case "stock-damage" -> new DamageFixture(node).write(command[1]);
            case "probe-damage" -> Files.write(Path.of(command[1]), new DamageFixture(node).probe());
            default -> Level14Commands.run(node, command);
        }
    }

    static List<String> probe(NGridNode node) throws InterruptedException {
        List<String> lines = new ArrayList<>(DialectFixture.probe(node));
        lines.addAll(Level12Commands.probe(node));
        return lines;
    }
}
