package io.ngrid.power;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The command {@code itests/bin/power-cut}. */
public final class PowerCut {
    private static final String PASS = "PASS ";

    private final Options options;
    private final Ledger ledger = new Ledger();
    private final Tally tally = new Tally();
    private volatile boolean interrupted;

    private PowerCut(Options options) {
        this.options = options;
    }

    /**
     * Exits with 0 if every check passes.
     *
     * @param arguments see {@link Options#USAGE}
     */
    public static void main(String[] arguments) {
        Options options;
        try {
            options = Options.parse(arguments);
        } catch (IllegalArgumentException e) {
            System.out.println(Options.USAGE);
            System.out.println("power-cut: FAIL " + e.getMessage());
            System.exit(1);
            return;
        }
        System.exit(new PowerCut(options).runAndReport() ? 0 : 1);
    }

    private boolean runAndReport() {
        CompletableFuture<Boolean> reported = new CompletableFuture<>();
        Thread main = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            interrupted = true;
            main.interrupt();
            reported.join(); // the main thread cleans up
        }));
        try {
            System.out.println("power-cut: " + options.arguments());
            String result = runInWorkspace();
            System.out.print(tally.table());
            System.out.println("power-cut: " + result);
            return result.startsWith(PASS);
        } finally {
            reported.complete(true);
        }
    }

    private String runInWorkspace() {
        try (Workspace workspace = new Workspace()) {
            return run(workspace);
        } catch (IOException e) {
            return "FAIL " + e.getMessage();
        }
    }

    private String run(Workspace workspace) throws IOException {
        long begin = System.nanoTime();
        try (Events events = new Events(ledger, workspace.evidence("history.txt"));
                Cluster cluster = new Cluster(options, workspace, events)) {
            new Rounds(options, cluster, events, ledger, tally).run();
        } catch (IOException | InterruptedException | RuntimeException e) {
            return interrupted ? "FAIL interrupted after " + tally.cuts() + " cuts" : failure(e, workspace);
        }
        return PASS + "seed=" + options.seed() + " nodes=" + options.nodes() + " cuts=" + tally.cuts() + " "
                + ledger.totals() + " seconds="
                + Duration.ofNanos(System.nanoTime() - begin).toSeconds();
    }

    private String failure(Exception cause, Workspace workspace) throws IOException {
        String rule = "ERROR";
        if (cause instanceof Violation violation) {
            rule = violation.rule();
            System.out.println(rule + ": " + violation.getMessage());
        } else {
            cause.printStackTrace(System.out);
        }
        return "FAIL rule=" + rule + " cuts=" + tally.cuts() + " evidence=" + workspace.keep()
                + " repeat=\"itests/bin/power-cut " + options.arguments() + "\"";
    }
}
