package io.ngrid.fuzz;

import io.ngrid.api.Printable;
import io.ngrid.testkit.Workers;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Generates invalid inputs until the time limit or the first failure. Each input has its own seed.
 *
 * <p>It mutates valid frames, handshakes, the requests of nodes and clients, and files, and puts terminal control sequences into text. A run
 * fails if a parser throws an undocumented exception or allocates far more than its input, a healthy call fails, a
 * connection stays open for two minutes, memory grows by 64 MiB, Netty reports a leak, or the log contains an internal
 * error or an injected line.
 */
public final class Fuzz implements AutoCloseable {
    private static final String USAGE = "usage: fuzz [--seconds N] [--seed S]";

    private static final int WORKERS = 16;

    /** Each of the four nodes caches up to 16 MiB of its log tail, which takes a few minutes to fill. */
    private static final long MAX_MEMORY_GROWTH = 4 * (16 << 20) + (64 << 20);

    private final Path directory;
    private final long first;
    private final long endNanos;
    private final List<NodePair> pairs = new ArrayList<>();
    private final FakePeer fakePeer = new FakePeer();
    private final List<Target> targets = new ArrayList<>();
    private final TextTarget texts;
    private final AtomicLong next;
    private volatile @Nullable Failure failure;

    private Fuzz(Path directory, long seed, long seconds) throws Exception {
        this.directory = directory;
        this.first = seed;
        this.next = new AtomicLong(seed);
        ParserTarget parsers = new ParserTarget();
        DirectoryTarget directories = new DirectoryTarget(Files.createDirectory(directory.resolve("files")));
        pairs.add(new NodePair(directory.resolve("plain"), null));
        pairs.add(new NodePair(directory.resolve("tls"), Certificates.create(directory.resolve("certificates"))));
        for (NodePair pair : pairs) {
            pair.awaitCalls();
            HandshakeTarget handshakes = new HandshakeTarget(pair, fakePeer);
            RequestTarget requests = new RequestTarget(pair, fakePeer);
            targets.addAll(List.of(
                    handshakes,
                    handshakes,
                    handshakes,
                    requests,
                    requests,
                    new RelayTarget(pair),
                    new RelayTarget(pair)));
        }
        texts = new TextTarget(pairs.get(0).clientNode(), directory.resolve("texts"));
        targets.addAll(List.of(parsers, parsers, directories, texts));
        this.endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    }

    /**
     * Entry point of {@code itests/bin/fuzz}.
     *
     * @param arguments see the usage text
     */
    public static void main(String[] arguments) throws IOException {
        long seconds = 60;
        long seed = ThreadLocalRandom.current().nextInt(1_000_000_000);
        try {
            for (int i = 0; i < arguments.length; i += 2) {
                long value = i + 1 < arguments.length ? Long.parseLong(arguments[i + 1]) : -1;
                if (value < 0 || !arguments[i].matches("--(seconds|seed)")) {
                    throw new IllegalArgumentException(arguments[i]);
                }
                seconds = arguments[i].equals("--seconds") ? value : seconds;
                seed = arguments[i].equals("--seed") ? value : seed;
            }
        } catch (IllegalArgumentException e) {
            System.err.println(USAGE);
            System.exit(1);
        }
        System.exit(run(seed, seconds) ? 0 : 1);
    }

    private static boolean run(long seed, long seconds) throws IOException {
        System.out.println("fuzz: seed=" + seed);
        Path directory = Files.createTempDirectory("ngrid-fuzz");
        NodeLog log = NodeLog.redirectTo(directory.resolve("log")); // before any logger is created
        System.setProperty("io.netty.leakDetection.level", "paranoid");
        Failure failure;
        String summary = "";
        try (Fuzz fuzz = new Fuzz(directory, seed, seconds)) {
            failure = fuzz.run();
            summary = fuzz.summary();
        } catch (Exception e) {
            failure = new Failure(seed, e);
        }
        String complaint = log.firstForbiddenLine();
        if (failure == null && complaint != null) {
            failure = new Failure(seed, new IllegalStateException("the nodes have logged: " + complaint));
        }
        if (failure == null) {
            DirectoryTarget.delete(directory);
            System.out.println("fuzz: PASS seed=" + seed + " " + summary);
            return true;
        }
        Printable.trace(failure.cause()).printStackTrace(System.out);
        System.out.println("fuzz: FAIL files=" + directory + " repeat=\"itests/bin/fuzz --seed " + failure.seed()
                + " --seconds " + seconds + "\"");
        return false;
    }

    /**
     * The first failure.
     *
     * @param seed the seed of the input that caused it
     */
    private record Failure(long seed, Throwable cause) {}

    private @Nullable Failure run() throws InterruptedException {
        long memory = memory();
        Workers.run("fuzz", WORKERS, this::work, this::summary);
        Failure firstFailure = failure;
        long growth = memory() - memory;
        if (firstFailure == null && growth > MAX_MEMORY_GROWTH) {
            firstFailure =
                    new Failure(first, new IllegalStateException("memory use has grown by " + growth + " bytes"));
        }
        return firstFailure;
    }

    /** Most inputs block on a node, so several workers run concurrently. */
    private void work() {
        while (failure == null && System.nanoTime() - endNanos < 0) {
            long seed = next.getAndIncrement();

            try {
                SplittableRandom random = new SplittableRandom(seed);
                targets.get(random.nextInt(targets.size())).attempt(random);
                for (NodePair pair : pairs) {
                    pair.check();
                }

            } catch (Exception | Error e) {
                failure = new Failure(seed, e);
            }
        }
    }

    /** Heap and direct memory in use. */
    private static long memory() {
        System.gc(); // also lets Netty's leak detector find unreleased buffers
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
                + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                        .mapToLong(BufferPoolMXBean::getMemoryUsed)
                        .sum();
    }

    private String summary() {
        return "inputs=" + (next.get() - first) + " calls="
                + pairs.stream().mapToLong(NodePair::calls).sum() + " slowest_call_ms="
                + pairs.stream().mapToLong(NodePair::slowestMillis).max().orElse(0);
    }

    @Override
    public void close() throws Exception {
        texts.close();
        for (NodePair pair : pairs) {
            pair.close();
        }
        fakePeer.close(); // last, because nodes may still connect to it
    }
}
