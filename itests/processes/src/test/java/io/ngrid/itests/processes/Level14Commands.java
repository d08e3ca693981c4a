package io.ngrid.itests.processes;

import io.ngrid.api.NGridNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The commands of a {@link PlainNode} for the fixtures of {@link Release#LEVEL_14}. Each is echoed when it has completed.
 *
 * <pre>
 * stock-limits PREFIX         writes the LimitsFixture
 * return-poll QUEUE           polls a batch that is too large for the heap
 * stock-declarations PREFIX   writes the DeclarationFixture
 * repeat-declarations PREFIX  repeats its declarations
 * probe-limits FILE           writes the probe of the LimitsFixture, and the lines of probe-dialects, to a file
 * </pre>
 */
final class Level14Commands {
    private Level14Commands() {}

    static void run(NGridNode node, String[] command) throws IOException, InterruptedException {
        switch (command[0]) {
            case "stock-limits" -> new LimitsFixture(node, command[1]).write();
            case "return-poll" -> LimitsFixture.returnPoll(node, command[1]);
            case "stock-declarations" -> new DeclarationFixture(node, command[1]).write();
            case "repeat-declarations" -> new DeclarationFixture(node, command[1]).repeat();
            case "probe-limits" -> {
                List<String> lines = new ArrayList<>(Level13Commands.probe(node));
                for (String prefix : DeliveryFixture.PREFIXES) {
                    lines.addAll(new LimitsFixture(node, prefix).probe());
                }
                Files.write(Path.of(command[1]), lines);
            }
            default -> throw new IllegalArgumentException(Arrays.toString(command));
        }
    }
}
