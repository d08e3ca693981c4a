package io.ngrid.power;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Processes the output of all nodes on the waiting thread: records it in a file, and passes the calls on to the ledger. */
final class Events implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** Polling interval for conditions that no event signals. */
    private static final long RECHECK_MILLIS = 5;

    private record Event(String node, String line) {}

    private final BlockingQueue<Event> pending = new LinkedBlockingQueue<>();
    private final Map<String, List<String>> answers = new HashMap<>();
    private final Ledger ledger;
    private final Writer history;
    private boolean exitsExpected;

    Events(Ledger ledger, Path history) throws IOException {
        this.ledger = ledger;
        this.history = Files.newBufferedWriter(history);
    }

    /** Returns a thread-safe receiver for a node's output. */
    Consumer<String> of(String node) {
        return line -> pending.add(new Event(node, line));
    }

    /** Adds a comment to the history. */
    void note(String text) throws IOException {
        history.write("# " + text + "\n");
    }

    /** The remaining words of the node's last line that began with {@code word}, or null. */
    @Nullable
    List<String> answer(String node, String word) {
        return answers.get(node + " " + word);
    }

    void forget(String node, String word) {
        answers.remove(node + " " + word);
    }

    /** Reads the remaining output of nodes that were killed, and forgets their answers. */
    void drain(Iterable<String> nodes) throws IOException, InterruptedException {
        exitsExpected = true;
        for (String node : nodes) {
            await("the output of " + node + " to end", () -> answer(node, NodeProcess.EXITED) != null);
        }
        exitsExpected = false;
        answers.clear();
    }

    /**
     * Processes events until the condition holds.
     *
     * @throws Violation if a node fails, or the timeout passes
     */
    void await(String what, BooleanSupplier condition) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new Violation("STUCK", "waited " + TIMEOUT.toSeconds() + " s for " + what);
            }
            Event event = pending.poll(RECHECK_MILLIS, TimeUnit.MILLISECONDS);
            if (event != null) {
                history.write(event.node + " " + event.line + "\n");
                process(event);
            }
        }
    }

    private void process(Event event) {
        List<String> words = Arrays.asList(event.line.strip().split(" ", -1));
        List<String> rest = words.subList(1, words.size());
        switch (words.get(0)) {
            case "offering" -> ledger.offering(rest.get(0));
            case "offered" -> ledger.offered(rest.get(0));
            case "polling" -> ledger.polling(Integer.parseInt(rest.get(0)));
            case "polled" -> ledger.polled(rest);
            case "putting" -> ledger.putting(rest.get(0), rest.get(1));
            case "put" -> ledger.put(rest.get(0), rest.get(1));
            case "failed" ->
                throw new Violation(rest.get(0), event.node + ": " + String.join(" ", rest.subList(1, rest.size())));
            default -> answers.put(event.node + " " + words.get(0), rest);
        }
        if (event.line.equals(NodeProcess.EXITED) && !exitsExpected) {
            throw new Violation("EXITED", "the process of " + event.node + " has exited; see its log");
        }
    }

    @Override
    public void close() throws IOException {
        history.close();
    }
}
