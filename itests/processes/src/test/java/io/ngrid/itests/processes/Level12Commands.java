package io.ngrid.itests.processes;

import io.ngrid.api.NGridNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands of a {@link PlainNode} that need classes which {@link Release#LEVEL_11} lacks. Each is echoed when it has completed.
 *
 * <pre>
 * stock-coordination PREFIX  writes the CoordinationFixture and the ScheduleFixture
 * stock-occurrence PREFIX    runs a schedule until it has offered an element
 * probe-coordination FILE    writes the lines of probe-gateway, and the probes of both fixtures, to a file
 * </pre>
 */
final class Level12Commands {
    private Level12Commands() {}

    static void run(NGridNode node, String[] command) throws IOException, InterruptedException {
        switch (command[0]) {
            case "stock-coordination" -> {
                new CoordinationFixture(node, command[1]).write();
                new ScheduleFixture(node, command[1]).write();
            }
            case "stock-occurrence" -> new ScheduleFixture(node, command[1]).writeOccurrence();
            case "probe-coordination" -> Files.write(Path.of(command[1]), probe(node));
            default -> Level13Commands.run(node, command);
        }
    }

    static List<String> probe(NGridNode node) throws InterruptedException {
        List<String> lines = new ArrayList<>(Level11Commands.probe(node));
        for (String prefix : DeliveryFixture.PREFIXES) {
            lines.addAll(new CoordinationFixture(node, prefix).probe());
            lines.addAll(new ScheduleFixture(node, prefix).probe());
        }
        return lines;
    }
}
