package io.ngrid.itests.processes;

import io.ngrid.api.NGridNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands of a {@link PlainNode} that need classes which {@link Release#LEVEL_5} lacks. Each is echoed when it has completed.
 *
 * <pre>
 * stock-options PREFIX   writes the OptionsFixture
 * stock-shared NAME      writes elements whose bodies a checkpoint leaves in the log
 * stock-changed PREFIX   runs the ChangedAtLevel10 cases that need no election
 * deadlines NAME [NODE]  starts their delay and TTLs, and then transfers the leadership to NODE
 * outlast NAME           writes entries until those have ended
 * probe-options FILE     writes the OptionsProbe and the DeliveryProbe to a file
 * replay DIRECTORY FILE  writes the hash that this release reaches after each entry in a directory of node-1
 * </pre>
 */
final class Level9Commands {
    private Level9Commands() {}

    static void run(NGridNode node, String[] command) throws IOException, InterruptedException {
        switch (command[0]) {
            case "stock-options" -> new OptionsFixture(node, command[1]).write();
            case "stock-shared" -> OptionsFixture.writeSharedBodies(node, command[1]);
            case "stock-changed" -> new ChangedAtLevel10(node).write(command[1]);
            case "deadlines" -> {
                new ChangedAtLevel10(node).startDeadlines(command[1]);
                if (command.length > 2) {
                    new ChangedAtLevel10(node).transferBeforeDeadlines(command[1], command[2]);
                }
            }
            case "outlast" -> new ChangedAtLevel10(node).outlastDeadlines(command[1]);
            case "probe-options" -> {
                List<String> lines = new ArrayList<>(OptionsProbe.of(node));
                lines.addAll(DeliveryProbe.of(node));
                Files.write(Path.of(command[1]), lines);
            }
            default -> Level10Commands.run(node, command);
        }
    }
}
