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

/** Makes one bad input after the other until time is up, or until something breaks. Each has a seed of its own. */
public final class Fuzz implements AutoCloseable {
    private static final String USAGE = "usage: fuzz [--seconds N] [--seed S]";

    private static final int WORKERS = 16;

    /** Each of the four nodes keeps up to 16 MiB of the end of its log in memory, which fill in some minutes. */
    private static final long MOST_GROWTH = 4 * (16 << 20) + (64 << 20);

    private final Path directory;
    private final long first;
    private final long endNanos;
    private final List<Pair> pairs = new ArrayList<>();
    private final Impostor impostor = new Impostor();
    private final List<Target> targets = new ArrayList<>();
    private final Texts texts;
    private final AtomicLong next;
    private volatile @Nullable Failure failure;

    private Fuzz(Path directory, long seed, long seconds) throws Exception {
        this.directory = directory;
        this.first = seed;
        this.next = new AtomicLong(seed);
        Parsers parsers = new Parsers();
        Directories directories = new Directories(Files.createDirectory(directory.resolve("files")));
        pairs.add(new Pair(directory.resolve("plain"), null));
        pairs.add(new Pair(directory.resolve("tls"), Certificates.make(directory.resolve("certificates"))));
        for (Pair pair : pairs) {
            pair.awaitCalls();
            Strangers strangers = new Strangers(pair, impostor);
            Members members = new Members(pair, impostor);
            targets.addAll(List.of(strangers, strangers, strangers, members, members));
        }
        texts = new Texts(pairs.get(0).honest(), directory.resolve("texts"));
        targets.addAll(List.of(parsers, parsers, directories, texts));
        this.endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    }

    /**
     * The command.
     *
     * @param arguments see the usage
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
        Log log = Log.begin(directory.resolve("log")); // before there is a logger
        System.setProperty("io.netty.leakDetection.level", "paranoid");
        Failure failure;
        String figures = "";
        try (Fuzz fuzz = new Fuzz(directory, seed, seconds)) {
            failure = fuzz.run();
            figures = fuzz.figures();
        } catch (Exception e) {
            failure = new Failure(seed, e);
        }
        String complaint = log.complaint();
        if (failure == null && complaint != null) {
            failure = new Failure(seed, new IllegalStateException("the nodes have logged: " + complaint));
        }
        if (failure == null) {
            Directories.delete(directory);
            System.out.println("fuzz: PASS seed=" + seed + " " + figures);
            return true;
        }
        Printable.trace(failure.why()).printStackTrace(System.out);
        System.out.println("fuzz: FAIL files=" + directory + " repeat=\"itests/bin/fuzz --seed " + failure.seed()
                + " --seconds " + seconds + "\"");
        return false;
    }

    /**
     * What broke.
     *
     * @param seed of the input
     */
    private record Failure(long seed, Throwable why) {}

    private @Nullable Failure run() throws InterruptedException {
        long memory = memory();
        Workers.run("fuzz", WORKERS, this::work, this::figures);
        Failure seen = failure;
        long growth = memory() - memory;
        if (seen == null && growth > MOST_GROWTH) {
            seen = new Failure(first, new IllegalStateException("the memory has grown by " + growth + " bytes"));
        }
        return seen;
    }

    /** Most inputs wait for a node: several are under way at a time. */
    private void work() {
        while (failure == null && System.nanoTime() - endNanos < 0) {
            long seed = next.getAndIncrement();

            try {
                SplittableRandom random = new SplittableRandom(seed);
                targets.get(random.nextInt(targets.size())).attempt(random);
                for (Pair pair : pairs) {
                    pair.check();
                }

            } catch (Exception | Error e) {
                failure = new Failure(seed, e);
            }
        }
    }

    /** What is in use, on the heap and beside it. */
    private static long memory() {
        System.gc(); // also lets Netty find what was not released
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
                + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                        .mapToLong(BufferPoolMXBean::getMemoryUsed)
                        .sum();
    }

    private String figures() {
        return "inputs=" + (next.get() - first) + " calls="
                + pairs.stream().mapToLong(Pair::calls).sum() + " slowest_call_ms="
                + pairs.stream().mapToLong(Pair::slowestMillis).max().orElse(0);
    }

    @Override
    public void close() throws Exception {
        texts.close();
        for (Pair pair : pairs) {
            pair.close();
        }
        impostor.close(); // last: nodes may still call it
    }
}
