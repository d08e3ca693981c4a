package io.ngrid.jms.backlog;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The command line.
 *
 * @param client the directory with the broker's own client, or null for AMQP
 * @param resume whether to delete the messages that the ledger lists as copied
 */
record Arguments(@Nullable Path client, boolean resume, String broker, String nodes, List<String> queues) {
    static final String RESUME = "--resume";

    /** @throws IllegalArgumentException with an explanation for the user */
    static Arguments parse(List<String> words) {
        List<String> rest = new ArrayList<>(words);
        boolean resume = rest.remove(RESUME);
        Path client = null;
        int option = rest.indexOf("--client");
        if (option >= 0) {
            rest.remove(option);
            if (option == rest.size()) {
                throw new IllegalArgumentException("Name the directory with the broker's jars after --client.");
            }
            client = Path.of(rest.remove(option));
        }
        if (rest.size() < 3) {
            throw new IllegalArgumentException("Name the old broker, NGrid's nodes and at least one queue.");
        }
        String broker = rest.getFirst();
        // A failover address would repeat messages within a batch.
        if (broker.startsWith("-")) {
            throw new IllegalArgumentException("'" + broker + "' is not an option.");
        } else if (!broker.matches(client == null ? "amqps?://.+" : "(tcp|ssl)://.+")) {
            throw new IllegalArgumentException(
                    "The old broker's address must start with amqp:// or amqps://, or after --client DIRECTORY with tcp:// or ssl://.");
        }
        List<String> queues = List.copyOf(rest.subList(2, rest.size()));
        for (String queue : queues) {
            if (!queue.matches("[^=-][^=]*(=[^=]+)?")) {
                throw new IllegalArgumentException("'" + queue + "' is neither QUEUE nor QUEUE=NEW_NAME.");
            }
        }
        return new Arguments(client, resume, broker, rest.get(1), queues);
    }
}
