package io.ngrid.itests.processes;

import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridBackups;
import io.ngrid.spi.view.NodeView;
import io.ngrid.spi.view.Selection;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The commands of a {@link PlainNode} that write and read the fixtures of a {@link Release}. Each prints its name when it has completed.
 *
 * <pre>
 * stock PREFIX                writes the DeliveryFixture and the OptionsFixture
 * stock-later PREFIX          writes the fixtures of the levels from 10 on
 * stock-temporary PREFIX      opens temporary queues
 * stock-dropped PREFIX        runs a schedule until it has offered an element, while another one drops its occurrence
 * stock-shared NAME           writes elements whose bodies a checkpoint leaves in the log
 * stock-changed PREFIX        runs the ChangedAtLevel10 cases that need no election
 * stock-damage STEP           runs a step of the DamageFixture
 * stock-loaded PREFIX BACKUP  restores a map of the EditFixture under another name
 * stock-decimals              writes the DecimalKeys
 * repeat-declarations PREFIX  repeats the declarations of the DeclarationFixture
 * repeat-writes               repeats the last writes of the Format1Fixture
 * return-poll QUEUE           polls a batch that is too large for the heap
 * deadlines NAME [NODE]       starts a delay and TTLs, and then transfers the leadership to NODE
 * outlast NAME                writes entries until those have ended
 * outlast-temporary PREFIX    waits until the temporary queues of a killed process have expired
 * probe LEVEL FILE            writes the probes of all fixtures that the feature level has to a file
 * probe-damage FILE           writes the probe of the DamageFixture to a file
 * replay DIRECTORY FILE       writes the hash that this release reaches after each entry in a directory of node-1
 * backup DIRECTORY            writes a backup, and with it a checkpoint
 * export DIRECTORY FILE       exports a backup
 * restore DIRECTORY           restores a backup online
 * import FILE                 imports an export
 * </pre>
 */
final class FixtureCommands {
    private FixtureCommands() {}

    static void run(NGridNode node, String[] command) throws IOException, InterruptedException {
        NodeView view = (NodeView) node;
        switch (command[0]) {
            case "stock" -> {
                new DeliveryFixture(node, command[1]).write();
                new OptionsFixture(node, command[1]).write();
            }
            case "stock-later" -> stockLaterLevels(node, command[1]);
            case "stock-temporary" -> new MessagingFixture(node, command[1]).openTemporaryQueues();
            case "stock-dropped" -> new DialectFixture(node, command[1]).writeDroppedOccurrence();
            case "stock-shared" -> OptionsFixture.writeSharedBodies(node, command[1]);
            case "stock-changed" -> new ChangedAtLevel10(node).write(command[1]);
            case "stock-damage" -> new DamageFixture(node).write(command[1]);
            case "stock-loaded" -> new EditFixture(node, command[1]).load(Path.of(command[2]));
            case "stock-decimals" -> DecimalKeys.ALL.forEach(map -> map.write(node));
            case "repeat-declarations" -> new DeclarationFixture(node, command[1]).repeat();
            case "repeat-writes" -> new Format1Fixture(node).repeatLastWrites();
            case "return-poll" -> LimitsFixture.returnPoll(node, command[1]);
            case "deadlines" -> {
                new ChangedAtLevel10(node).startDeadlines(command[1]);
                if (command.length > 2) {
                    new ChangedAtLevel10(node).transferBeforeDeadlines(command[1], command[2]);
                }
            }
            case "outlast" -> new ChangedAtLevel10(node).outlastDeadlines(command[1]);
            case "outlast-temporary" -> new MessagingFixture(node, command[1]).outlastTemporaryQueues();
            case "probe" -> Files.write(Path.of(command[2]), probe(node, Integer.parseInt(command[1])));
            case "probe-damage" -> Files.write(Path.of(command[1]), new DamageFixture(node).probe());
            case "replay" -> Files.write(Path.of(command[2]), hashes(Path.of(command[1])));
            case "backup" -> view.backup(Path.of(command[1]), System.err::println);
            case "export" -> export(Path.of(command[1]), Path.of(command[2]));
            case "restore" -> view.restore(Path.of(command[1]), Selection.ALL, false, System.err::println);
            case "import" -> view.importLines(Path.of(command[1]), false, System.err::println);
            default -> throw new IllegalArgumentException(Arrays.toString(command));
        }
        PlainNode.print(command[0] + " done");
    }

    private static void stockLaterLevels(NGridNode node, String prefix) throws IOException, InterruptedException {
        new FairnessFixture(node, prefix).write();
        new EditFixture(node, prefix).write();
        new LimitsFixture(node, prefix).write();
        new DeclarationFixture(node, prefix).write();
        new DialectFixture(node, prefix).write();
        new CoordinationFixture(node, prefix).write();
        new ScheduleFixture(node, prefix).write();
        new GatewayFixture(node, prefix).write();
        new MessagingFixture(node, prefix).write();
    }

    /** Probes consume the data, so their order is part of the recorded results. */
    private static List<String> probe(NGridNode node, int level) throws InterruptedException {
        List<String> lines = new ArrayList<>();
        if (level >= Release.LEVEL_13.level()) {
            lines.addAll(DialectFixture.probe(node));
        }
        if (level >= Release.LEVEL_11.level()) {
            for (String prefix : DeliveryFixture.PREFIXES) {
                lines.addAll(new GatewayFixture(node, prefix).probe());
            }
        }
        if (level >= Release.LEVEL_8.level()) {
            lines.addAll(OptionsProbe.of(node));
        }
        lines.addAll(DeliveryProbe.of(node));
        if (level >= Release.LEVEL_10.level()) {
            lines.addAll(MessagingProbe.of(node));
        }
        if (level >= Release.LEVEL_12.level()) {
            for (String prefix : DeliveryFixture.PREFIXES) {
                lines.addAll(new CoordinationFixture(node, prefix).probe());
                lines.addAll(new ScheduleFixture(node, prefix).probe());
            }
        }
        if (level >= Release.LEVEL_14.level()) {
            for (String prefix : DeliveryFixture.PREFIXES) {
                lines.addAll(new LimitsFixture(node, prefix).probe());
            }
        }
        if (level >= Release.LEVEL_15.level()) {
            for (String prefix : DeliveryFixture.PREFIXES) {
                lines.addAll(new FairnessFixture(node, prefix).probe());
            }
        }
        return lines;
    }

    private static List<String> hashes(Path directory) throws IOException {
        return Replay.of(directory, "node-1").hashes().entrySet().stream()
                .map(hash -> hash.getKey() + " " + hash.getValue())
                .toList();
    }

    private static void export(Path backup, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            if (!NGridBackups.export(backup, Selection.ALL, Wares.class.getClassLoader(), out, System.err::println)) {
                throw new IOException("the export of " + backup + " is incomplete");
            }
        }
    }
}
