package io.ngrid.benchmarks.peers.driver;

import io.ngrid.benchmarks.cluster.CommandLoop;
import io.ngrid.benchmarks.processes.node.BatchEndpoint;
import io.ngrid.benchmarks.processes.node.Endpoint;
import io.ngrid.benchmarks.processes.node.Ledger;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Executes the {@link Step}s in the application's process. */
final class Driver {
    static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private static final int FILL_BATCH = 500;

    private final Map<String, Endpoint> queues = new HashMap<>();
    private @Nullable Function<Row, Load> gridLoads;
    private @Nullable Function<String, Endpoint> opener;
    private @Nullable Load load;

    Driver withGrid(Grid grid) {
        Keys keys = new Keys(grid);
        gridLoads = row -> new GridLoad(row, grid, keys);
        return this;
    }

    Driver withQueues(Function<String, Endpoint> byName) {
        opener = byName;
        return this;
    }

    /** Executes commands until the input closes, and then exits. Commands without arguments go to {@code status}. */
    void serve(CommandLoop loop, CommandLoop.Handler status) throws Exception {
        loop.run(words -> words.length == 1 ? status.handle(words) : execute(words));
        System.exit(0); // the data is discarded, so nothing needs closing
    }

    private String execute(String[] words) throws Exception {
        return switch (Step.valueOf(words[0])) {
            case PREPARE -> {
                load = create(Row.valueOf(words[1]), words[2]);
                load.prepare();
                yield "prepared";
            }
            case RUN ->
                Objects.requireNonNull(load)
                        .run(Duration.ofMillis(Long.parseLong(words[3])))
                        .toString();
            case CHECK -> {
                Objects.requireNonNull(load).check();
                yield "checked";
            }
            case DISCARD -> {
                Endpoint queue = queue(words[2]);
                long size = queue.size().orElseThrow();
                queue.clear();
                yield String.valueOf(size);
            }
            case FILL -> String.valueOf(fill((BatchEndpoint) queue(words[2]), Integer.parseInt(words[3])));
        };
    }

    private static long fill(BatchEndpoint queue, int elements) throws Exception {
        queue.clear();
        byte[] element = new Ledger().create(Ledger.SMALL, 0);
        for (int missing = elements; missing > 0; missing -= FILL_BATCH) {
            queue.offerAllAsync(Collections.nCopies(Math.min(missing, FILL_BATCH), element))
                    .get();
        }
        return queue.size().orElseThrow();
    }

    private Load create(Row row, String name) {
        if (!row.usesQueue()) {
            return Objects.requireNonNull(gridLoads).apply(row);
        }
        Endpoint queue = queue(name);
        if (row.isPipeline()) {
            // Kafka's clients have no calls for batches, because they always form them.
            return row == Row.BATCH_PIPELINE && queue instanceof BatchEndpoint batches
                    ? Pipeline.ofBatches(batches)
                    : Pipeline.of(queue);
        }
        Ledger ledger = new Ledger();
        return duration -> Load.repeat(row, duration, (thread, number) -> queue.offer(ledger.create(Ledger.SMALL, 0)));
    }

    private Endpoint queue(String name) {
        return queues.computeIfAbsent(name, Objects.requireNonNull(opener));
    }
}
