package io.ngrid.benchmarks.cluster;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The child side of a {@link ChildJvm}: reads one command per line from standard input, and writes one reply line for
 * each.
 */
public final class CommandLoop {
    static final String READY = "ready";

    private static final String END = "";
    private static final long EXIT_TIMEOUT_SECONDS = 20;

    private final PrintStream out =
            new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    private final BlockingQueue<String> commands = new LinkedBlockingQueue<>();

    /** Executes a command and returns the reply. */
    @FunctionalInterface
    public interface Handler {
        String handle(String[] command) throws Exception;
    }

    /**
     * Redirects all other output to standard error, and makes the process exit if this thread fails, whatever other
     * threads are running.
     */
    public CommandLoop() {
        System.setOut(System.err);
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
        Thread reader = new Thread(this::read, "orders");
        reader.setDaemon(true);
        reader.start();
    }

    /** Once the input has closed, also halts a process that is still busy or does not exit by itself. */
    private void read() {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                commands.add(line);
            }
        } catch (IOException e) {
            e.printStackTrace(); // treat this as the exit of the parent
        }
        commands.add(END);
        try {
            TimeUnit.SECONDS.sleep(EXIT_TIMEOUT_SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(1);
    }

    /** Reports readiness, and executes commands until the input closes. */
    public void run(Handler handler) throws Exception {
        out.println(READY);
        for (String command = commands.take(); !command.equals(END); command = commands.take()) {
            out.println(handler.handle(command.split(" ")));
        }
    }
}
