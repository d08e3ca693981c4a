package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.cluster.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The processor time of some processes, as Linux reports it.
 *
 * @param nanos the time of all threads, in steps of about 10 ms
 * @param compilerNanos the time of the JIT compilers
 */
record Usage(long nanos, long compilerNanos) {
    /** The JVM option that keeps idle compiler threads, whose times would otherwise be lost. */
    static final String KEEP_COMPILERS = "-XX:-UseDynamicNumberOfCompilerThreads";

    static Usage of(List<ChildJvm> processes) throws IOException {
        long all = 0;
        long compilers = 0;
        for (ChildJvm process : processes) {
            process.requireAlive();
            try (Stream<Path> threads =
                    Files.list(Path.of("/proc/" + process.handle().pid() + "/task"))) {
                compilers += threads.mapToLong(Usage::nanosIfCompiler).sum();
            }
            all += process.handle().info().totalCpuDuration().orElseThrow().toNanos();
        }
        return new Usage(all, compilers);
    }

    private static long nanosIfCompiler(Path thread) {
        try {
            if (!Files.readString(thread.resolve("comm")).contains("Compiler")) {
                return 0;
            }
            String times = Files.readString(thread.resolve("schedstat"));
            return Long.parseLong(times.substring(0, times.indexOf(' ')));
        } catch (IOException e) {
            return 0; // the thread has ended
        }
    }

    Usage since(Usage before) {
        return new Usage(nanos - before.nanos, compilerNanos - before.compilerNanos);
    }

    /** Microseconds per operation without the compilers, or NaN if no time was counted. */
    double microsEach(long operations) {
        return nanos <= compilerNanos ? Double.NaN : (nanos - compilerNanos) / 1e3 / operations;
    }
}
