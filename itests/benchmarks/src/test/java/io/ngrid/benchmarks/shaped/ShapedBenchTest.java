package io.ngrid.benchmarks.shaped;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.benchmarks.shaped.Series.Kind;
import io.ngrid.benchmarks.shaped.ShapedReport.Point;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts no cluster, because not every host permits network namespaces. */
class ShapedBenchTest {
    @Test
    void runsOnlySlowPortsConcurrently() {
        assertThat(Series.select(List.of(), List.of())).map(List::size).containsExactly(4, 3, 1, 1, 1, 1);
    }

    @Test
    void selectsSeriesByName() {
        assertThat(Series.select(List.of("100 Mbit"), List.of("NGrid", "release")))
                .containsExactly(List.of(new Series(Kind.ETCD, 100)));
        assertThatThrownBy(() -> Series.select(List.of("TLS"), List.of("NGrid")))
                .hasMessage("--skip omits every selected series");
    }

    @Test
    void countsEachOutcomeAndStopsAtFullWindow() throws Exception {
        ScriptedLoad load = new ScriptedLoad();
        load.handle(new String[] {OpenLoop.OFFER, "1000", "3"});
        Thread caller = new Thread(load::makeCalls);
        caller.start();
        try {
            await().until(() -> load.calls.get() == 7 && caller.getState() == Thread.State.WAITING);
        } finally {
            caller.interrupt();
            caller.join();
        }
        Counts counts = Counts.parse(load.handle(new String[] {OpenLoop.COUNTS}));
        assertThat(counts).isEqualTo(new Counts(counts.nanos(), 1, 2, 1, 5));
    }

    @Test
    void reportsShareOfPortAndWritesPlot(@TempDir Path directory) throws Exception {
        ShapedReport report = new ShapedReport();
        Counts settling = new Counts(1, 0, 1, 2, 3);
        Counts measured = new Counts(10_000_000_000L, 811, 4, 5, 6);
        report.add(new Point(new Series(Kind.NATIVE, 100), Step.TENFOLD, settling, measured, true, 0.5));
        report.add(new Point(new Series(Kind.ETCD, 10), Step.DOUBLE, settling, settling, false, 0.5));
        assertThat(report.save("", directory))
                .containsIgnoringWhitespaces(
                        "| NGrid, 100 Mbit/s | 10.0 x | 81.10 | 85 | 1 + 4 | 2 + 5 | 3 + 6 | yes | 50 |");
        assertThat(directory.resolve("shaped.tsv")).content().contains("100 Mbit/s\tNGrid\t1000\t85");
        assertThat(directory.resolve("shaped.svg")).content().contains("<svg");
    }

    /** Answers its first four calls in different ways, and no others. */
    private static final class ScriptedLoad extends OpenLoop {
        final AtomicInteger calls = new AtomicInteger();

        @Override
        CompletableFuture<?> write(byte[] element) {
            return switch (calls.incrementAndGet()) {
                case 1 -> CompletableFuture.completedFuture(true);
                case 2 -> throw new RejectedExecutionException();
                case 3 -> CompletableFuture.failedFuture(new CompletionException(new RejectedExecutionException()));
                case 4 -> CompletableFuture.failedFuture(new TimeoutException());
                default -> new CompletableFuture<>();
            };
        }

        @Override
        boolean isRefusal(Throwable failure) {
            return failure instanceof RejectedExecutionException;
        }

        @Override
        long epoch() {
            return 5;
        }

        @Override
        boolean leads() {
            return true;
        }

        @Override
        String version() {
            return "";
        }
    }
}
