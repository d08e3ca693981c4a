package io.ngrid.itests.processes;

import io.ngrid.api.NGridNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands of a {@link PlainNode} that need classes which {@link Release#LEVEL_9} lacks. Each is echoed when it has completed.
 *
 * <pre>
 * stock-messaging PREFIX    writes the MessagingFixture
 * stock-temporary PREFIX    opens temporary queues
 * outlast-temporary PREFIX  waits until they have expired, after their process was killed
 * probe-messaging FILE      writes the OptionsProbe, the DeliveryProbe and the MessagingProbe to a file
 * </pre>
 */
final class Level10Commands {
    private Level10Commands() {}

    static void run(NGridNode node, String[] command) throws IOException, InterruptedException {
        switch (command[0]) {
            case "stock-messaging" -> new MessagingFixture(node, command[1]).write();
            case "stock-temporary" -> new MessagingFixture(node, command[1]).openTemporaryQueues();
            case "outlast-temporary" -> new MessagingFixture(node, command[1]).outlastTemporaryQueues();
            case "probe-messaging" -> Files.write(Path.of(command[1]), probe(node));
            default -> Level11Commands.run(node, command);
        }
    }

    static List<String> probe(NGridNode node) throws InterruptedException {
        List<String> lines = new ArrayList<>(OptionsProbe.of(node));
        lines.addAll(DeliveryProbe.of(node));
        lines.addAll(MessagingProbe.of(node));
        return lines;
    }
}
