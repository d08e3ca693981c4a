package io.ngrid.simulation;

import io.ngrid.api.Durability;
import io.ngrid.testkit.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Runs seeds on one worker per processor, until all have run, the time limit is reached, or one fails. */
public final class Simulate {
    private static final String USAGE =
            "usage: simulate --seeds A-B | --seed S [--trace] [--minutes M] [--nodes N] [--quorum W|majority]"
                    + " [--durability fsync|os] [--lasting] [--keep-going]";

    private final boolean keepGoing;
    private final long to;
    private final Options options;
    private final boolean traced;
    private final long endNanos;
    private final AtomicLong next;
    private final List<String> replayOptions;
    private long seeds;
    private long digest;
    private long nanos;
    private long faults;
    private long operations;
    private final ElectionStats elections = new ElectionStats();
    private Simulation.@Nullable Outcome failed;

    private Simulate(
            long from,
            long to,
            Options options,
            boolean traced,
            boolean keepGoing,
            long minutes,
            List<String> replayOptions) {
        this.keepGoing = keepGoing;
        this.to = to;
        this.options = options;
        this.traced = traced;
        this.endNanos = System.nanoTime() + Duration.ofMinutes(minutes).toNanos();
        this.next = new AtomicLong(from);
        this.replayOptions = replayOptions;
    }

    /**
     * Entry point of {@code itests/bin/simulate}.
     *
     * @param arguments see the usage text
     */
    public static void main(String[] arguments) throws InterruptedException {
        int status;
        try {
            status = run(arguments) ? 0 : 1;
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.err.println(USAGE);
            status = 1;
        }
        System.exit(status);
    }

    /**
     * Runs the command without exiting the JVM.
     *
     * @param arguments as for {@link #main}
     * @return whether all seeds passed
     * @throws IllegalArgumentException if the arguments are invalid
     */
    public static boolean run(String... arguments) throws InterruptedException {
        return parse(arguments).run();
    }

    private static Simulate parse(String[] arguments) {
        long from = 1;
        long to = 1_000;
        long minutes = 24 * 60;
        int nodes = 0;
        int quorum = -1;
        @Nullable Durability durability = null;
        boolean traced = false;
        boolean lasting = false;
        boolean keepGoing = false;
        List<String> replayOptions = new ArrayList<>();
        for (int i = 0; i < arguments.length; i++) {
            String name = arguments[i];
            if (name.equals("--lasting")) {
                lasting = true;
                replayOptions.add(name);
                continue;
            }
            if (name.equals("--trace") || name.equals("--keep-going")) {
                traced |= name.equals("--trace");
                keepGoing |= name.equals("--keep-going");
                continue;
            }
            if (i + 1 == arguments.length) {
                throw new IllegalArgumentException(name + " needs a value");
            }
            String value = arguments[++i];
            switch (name) {
                case "--seeds" -> {
                    int dash = value.indexOf('-', 1);
                    from = number(name, dash < 0 ? value : value.substring(0, dash));
                    to = dash < 0 ? from : number(name, value.substring(dash + 1));
                }
                case "--seed" -> {
                    from = number(name, value);
                    to = from;
                }
                case "--minutes" -> minutes = number(name, value);
                case "--nodes" -> {
                    nodes = (int) number(name, value);
                    replayOptions.add(name + " " + value);
                }
                case "--quorum" -> {
                    quorum = value.equals("majority") ? 0 : (int) number(name, value);
                    replayOptions.add(name + " " + value);
                }
                case "--durability" -> {
                    durability = durability(value);
                    replayOptions.add(name + " " + value);
                }
                default -> throw new IllegalArgumentException("unknown option " + name);
            }
        }
        if (to < from || minutes < 1) { // otherwise the command would pass without running anything
            throw new IllegalArgumentException("no seed in --seeds " + from + "-" + to + " --minutes " + minutes);
        }
        if (quorum > 0 && nodes == 0) {
            throw new IllegalArgumentException("--quorum " + quorum + " needs --nodes");
        }
        return new Simulate(
                from,
                to,
                new Options(nodes, quorum, 0, 1, durability, lasting, Components.real()),
                traced,
                keepGoing,
                minutes,
                replayOptions);
    }

    private static Durability durability(String value) {
        return switch (value) {
            case "fsync" -> Durability.FSYNC;
            case "os" -> Durability.OS;
            default -> throw new IllegalArgumentException("--durability " + value + " is neither fsync nor os");
        };
    }

    private static long number(String name, String value) {
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(name + " " + value + " is not a number", e);
        }
    }

    private boolean run() throws InterruptedException {
        int count = traced ? 1 : Runtime.getRuntime().availableProcessors();
        Workers.run("simulate", count, this::work, this::summary);
        return report();
    }

    private void work() {
        while (true) {
            long seed = next.getAndIncrement();
            if (seed > to || shouldStop()) {
                return;
            }
            Simulation.Outcome outcome;
            try {
                outcome = Simulation.run(seed, options, traced ? System.out::println : null);
            } catch (RuntimeException | Error e) {
                e.printStackTrace();
                outcome = new Simulation.Outcome(
                        seed,
                        0,
                        0,
                        0,
                        0,
                        ElectionStats.Sample.NONE,
                        Set.of(),
                        Set.of(),
                        0,
                        "[simulator]",
                        String.valueOf(e),
                        List.of());
            }
            add(outcome);
        }
    }

    private synchronized boolean shouldStop() {
        return (failed != null && !keepGoing) || System.nanoTime() - endNanos > 0;
    }

    private synchronized void add(Simulation.Outcome outcome) {
        seeds++;
        digest = outcome.digest();
        nanos += outcome.nanos();
        faults += outcome.faults();
        operations += outcome.operations();
        elections.add(outcome.elections());
        if (outcome.rule() != null && keepGoing) {
            System.out.println("seed " + outcome.seed() + " breaks " + outcome.rule() + ": " + outcome.message());
        }
        if (outcome.rule() != null && (failed == null || outcome.seed() < failed.seed())) {
            failed = outcome;
        }
    }

    private synchronized String summary() {
        return "seeds=" + seeds + " hours=" + String.format("%.2f", nanos / 3.6e12) + " faults=" + faults
                + " operations=" + operations;
    }

    private synchronized boolean report() {
        Simulation.Outcome failure = failed;
        if (traced) {
            System.out.println("digest=" + digest);
        }
        elections.lines().forEach(line -> System.out.println("simulate: " + line));
        if (failure == null) {
            System.out.println("simulate: PASS " + summary());
            return true;
        }
        failure.last().forEach(System.out::println);
        System.out.println("seed " + failure.seed() + " breaks " + failure.rule() + ": " + failure.message());
        System.out.println("simulate: FAIL seed=" + failure.seed() + " rule=" + failure.rule() + " replay=\""
                + String.join(" ", replay(failure.seed())) + "\"");
        return false;
    }

    private List<String> replay(long seed) {
        List<String> words = new ArrayList<>(List.of("itests/bin/simulate", "--seed", String.valueOf(seed)));
        words.addAll(replayOptions);
        words.add("--trace");
        return words;
    }
}
