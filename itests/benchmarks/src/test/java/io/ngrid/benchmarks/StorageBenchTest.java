package io.ngrid.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.benchmarks.Contender.Guarantee;
import io.ngrid.benchmarks.stores.Contenders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StorageBenchTest {
    @TempDir
    Path directory;

    private Settings tiny(String... only) {
        return tiny(List.of(new Load(2, 100, 1), new Load(2, 100, 10)), only);
    }

    private Settings tiny(List<Load> loads, String... only) {
        return new Settings(
                loads,
                false,
                1,
                Duration.ofMillis(2),
                Duration.ofMillis(10),
                32,
                20_000,
                2_000,
                1_000,
                Duration.ofSeconds(1),
                List.of(only),
                directory);
    }

    @Test
    @Tag("full")
    void measuresAndVerifiesEveryContender() throws Exception {
        Bench.storage(tiny("append"), "smoke");
        String report = Files.readString(directory.resolve("storage.txt"));
        assertThat(Contenders.all()).allSatisfy(c -> assertThat(report).contains("| " + c.name() + " "));
        assertThat(directory.resolve("storage.svg")).content().contains("<svg");
    }

    /**
     * Otherwise a disk stall longer than a round, or a thread that starts late, would be reported as zero throughput.
     */
    @Test
    void roundShorterThanOneCallCountsThatCall() throws Exception {
        Store store = new FaultyStore(new ArrayList<>(), Defect.LOSES_ONE);
        assertThat(new Load(1, 100, 10).runFor(store, Duration.ZERO).elements()).isEqualTo(10);
    }

    @Test
    @Tag("full")
    void measuresLatencyScansAndCost() throws Exception {
        Bench.storage(tiny("latency", "scan", "cost", "NQueue", "bare"), "smoke");
        assertThat(directory.resolve("storage.txt"))
                .content()
                .contains("Latency", "Open and read all", "Cost per 100 B element");
    }

    @Test
    @Tag("full")
    void measuresMemoryAndStartupInSeparateProcesses() throws Exception {
        Bench.storage(tiny("waiting", "NQueue", "bare"), "smoke");
        assertThat(directory.resolve("storage.txt")).content().contains("| NQueue os ", "2,000", "1,000");
    }

    /** The ways in which a faulty store corrupts its content. */
    enum Defect {
        LOSES_ONE(bodies -> bodies.subList(1, bodies.size())),
        LOSES_THE_LAST(bodies -> bodies.subList(0, bodies.size() - 1)),
        DUPLICATES_ONE(bodies -> {
            bodies.add(bodies.get(0));
            return bodies;
        }),
        SWAPS_TWO(bodies -> {
            Collections.swap(bodies, 1, 2);
            return bodies;
        }),
        CORRUPTS_ONE(bodies -> {
            bodies.get(1)[20] = 0;
            bodies.get(1)[99] ^= 1;
            return bodies;
        });

        final UnaryOperator<List<byte[]>> corrupt;

        Defect(UnaryOperator<List<byte[]>> corrupt) {
            this.corrupt = corrupt;
        }
    }

    @ParameterizedTest
    @EnumSource(Defect.class)
    void faultyStoreAbortsRun(Defect defect) throws Exception {
        List<byte[]> stored = Collections.synchronizedList(new ArrayList<>());
        Contender faulty = new Contender("faulty", Guarantee.DISK, d -> {
            Files.createDirectories(d);
            return new FaultyStore(stored, defect);
        });
        StorageBench bench = new StorageBench(
                tiny(List.of(new Load(1, 100, 10)), "append"),
                List.of(faulty),
                new Workspace(directory),
                text -> stored.clear());
        assertThatThrownBy(() -> bench.run(table -> {}))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("faulty failed verification");
    }

    private record FaultyStore(List<byte[]> stored, Defect defect) implements Store {
        @Override
        public void append(byte[] body) {
            stored.add(body);
        }

        @Override
        public void appendAll(List<byte[]> bodies) {
            stored.addAll(bodies);
        }

        @Override
        public void scan(Consumer<byte[]> each) {
            defect.corrupt.apply(new ArrayList<>(stored)).forEach(each);
        }

        @Override
        public void close() {}
    }
}
