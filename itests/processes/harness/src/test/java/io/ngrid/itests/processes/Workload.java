package io.ngrid.itests.processes;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** The load threads of a {@link PlainNode} and their ledgers. */
final class Workload {
    /** The pause between the calls of a background load. Without one, it starves the nodes that the test is waiting for. */
    static final int PACE_MILLIS = 20;

    private static final String KEY = "number";
    private static final int FILL_BATCH_SIZE = 2_000;

    private final Supplier<DistributedQueue<String>> queue;
    private final Supplier<DistributedMap<String, String>> map;
    private final LongAdder answered = new LongAdder();
    private final LongAccumulator slowest = new LongAccumulator(Math::max, 0);
    private final CountDownLatch stop = new CountDownLatch(1);
    private final List<Thread> threads = new ArrayList<>();

    /** The queue and the map are opened lazily, so that a node without load is idle. */
    Workload(Supplier<DistributedQueue<String>> queue, Supplier<DistributedMap<String, String>> map) {
        this.queue = queue;
        this.map = map;
    }

    /** One attempt of a call. Returns false if it had no effect and should be retried. */
    private interface Call {
        boolean done() throws InterruptedException;
    }

    /** One round of a {@link #loop}. */
    interface Round {
        /** Receives the ledger's name and the round's number, and returns what to record as "ok", if anything. */
        Optional<String> run(String name, int number) throws InterruptedException;
    }

    /** Runs rounds until it is stopped. A round with an unknown outcome is recorded as {@code NAME-NUMBER}. */
    void loop(String file, int pauseMillis, Round round) throws IOException {
        LedgerWriter ledger = new LedgerWriter(file);
        String name = Path.of(file).getFileName().toString();
        start(() -> {
            for (int n = 1; !stopped(pauseMillis); n++) {
                int number = n;
                timedCall(ledger, name + "-" + number, () -> {
                    round.run(name, number).ifPresent(done -> ledger.write("ok", done));
                    return true;
                });
            }
        });
    }

    void produce(String file, int threads, int count, int pauseMillis, int padding) throws IOException {
        LedgerWriter ledger = new LedgerWriter(file);
        String pad = ".".repeat(padding);
        for (int thread = 1; thread <= threads; thread++) {
            String name = Path.of(file).getFileName() + "-p" + thread;
            start(() -> {
                DistributedQueue<String> offers = queue.get();
                for (int n = 1; n <= count && !stopped(pauseMillis); n++) {
                    String element = name + "-" + n;
                    timedCall(ledger, element, () -> {
                        if (!offers.offer(pad + element)) {
                            return false;
                        }
                        ledger.write("ok", element);
                        return true;
                    });
                }
                ledger.write("end", name);
            });
        }
    }

    void consume(String file) throws IOException {
        LedgerWriter ledger = new LedgerWriter(file);
        start(() -> {
            DistributedQueue<String> takes = queue.get();
            while (!stopped(0)) {
                timedCall(ledger, "-", () -> {
                    String element = takes.poll(1, TimeUnit.SECONDS);
                    if (element == null) {
                        PlainNode.print("EMPTY");
                    } else {
                        ledger.write("ok", element.substring(element.lastIndexOf('.') + 1));
                    }
                    return true;
                });
            }
            ledger.write("end", "-");
        });
    }

    void handle(String file, int batchSize, int workMillis, int leaseMillis) throws IOException {
        LedgerWriter ledger = new LedgerWriter(file);
        start(() -> new AckingConsumer(queue.get(), ledger, batchSize, workMillis, leaseMillis, this::stopped).run());
    }

    void put(String file) throws IOException {
        put(file, KEY, 0);
    }

    void count(String file) throws IOException {
        put(file, Path.of(file).getFileName().toString(), PACE_MILLIS);
    }

    private void put(String file, String key, int pauseMillis) throws IOException {
        LedgerWriter ledger = new LedgerWriter(file);
        start(() -> {
            DistributedMap<String, String> puts = map.get();
            for (int n = 1; !stopped(pauseMillis); n++) {
                String number = String.valueOf(n);
                timedCall(ledger, number, () -> {
                    puts.put(key, number);
                    ledger.write("ok", number);
                    return true;
                });
            }
            ledger.write("end", "-");
        });
    }

    void fill(int count) {
        start(() -> {
            DistributedMap<String, String> puts = map.get();
            Map<String, String> batch = new TreeMap<>();
            for (int n = 1; n <= count; n++) {
                batch.put("key-" + n, "the value of number " + n);
                if (batch.size() == FILL_BATCH_SIZE || n == count) {
                    puts.putAll(batch);
                    batch.clear();
                }
            }
            PlainNode.print("FILLED");
        });
    }

    void get(String file) throws IOException {
        LedgerWriter ledger = new LedgerWriter(file);
        start(() -> {
            DistributedMap<String, String> gets = map.get();
            while (!stopped(0)) {
                timedCall(ledger, "-", () -> {
                    long began = millis();
                    String number = gets.get(KEY);
                    ledger.write("ok", began + "-" + (number == null ? "0" : number));
                    return true;
                });
            }
            ledger.write("end", "-");
        });
    }

    /** The number of completed calls. */
    long answered() {
        return answered.sum();
    }

    /** The duration in milliseconds of the slowest call since the previous query, including retries. */
    long slowest() {
        return slowest.getThenReset();
    }

    /** Stops each thread after its call in flight. */
    void stop() {
        stop.countDown();
    }

    /** Stops the threads and waits until the ledgers are complete. */
    void finish() {
        stop();
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("unexpected interrupt", e);
        }
    }

    private void timedCall(LedgerWriter ledger, String element, Call call) {
        long began = millis();
        retry(ledger, element, call);
        slowest.accumulate(millis() - began);
    }

    private void retry(LedgerWriter ledger, String element, Call call) {
        while (true) {
            try {
                if (call.done()) {
                    answered.increment();
                    return;
                }
                if (stopped(0)) {
                    return;
                }
            } catch (NotExecutedException e) { // safe to retry
                PlainNode.print(e.toString());
                if (stopped(0)) {
                    return;
                }
            } catch (OutcomeUnknownException e) {
                PlainNode.print(e.toString());
                ledger.write("unknown", element);
                return;
            } catch (InterruptedException e) {
                throw new IllegalStateException("unexpected interrupt", e);
            }
        }
    }

    private boolean stopped(int waitMillis) {
        try {
            return stop.await(waitMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw new IllegalStateException("unexpected interrupt", e);
        }
    }

    private void start(Runnable work) {
        Thread thread = new Thread(work, "work");
        thread.setDaemon(true);
        thread.start();
        threads.add(thread);
    }

    /** Milliseconds of the machine's monotonic clock, which all processes share. */
    static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Records the results of calls; see {@link io.ngrid.demo.Ledger}. */
    static final class LedgerWriter {
        private final Writer writer;

        LedgerWriter(String file) throws IOException {
            writer = Files.newBufferedWriter(Path.of(file), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }

        synchronized void write(String event, String element) {
            try {
                writer.write(millis() + " " + event + " " + element + "\n");
                writer.flush();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
