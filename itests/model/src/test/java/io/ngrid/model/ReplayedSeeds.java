package io.ngrid.model;

import io.ngrid.simulation.Components;
import java.io.IOException;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * Replays a few seeds, starting at the given one, with the classes of its own class loader. Returns the first rejected
 * step and the reason, or an empty string.
 */
public final class ReplayedSeeds implements LongFunction<String> {
    /** Number of seeds, all with the same N and W. */
    static final int SEEDS = 3;

    @Override
    public String apply(long first) {
        List<RecordedRun> runs = LongStream.range(0, SEEDS)
                .mapToObj(i -> RecordedRun.of(
                        first + i * RecordedRun.sizes(), RecordedRun.Traffic.LIGHT, Components.real(), null))
                .toList();
        try {
            return new Replay(new Tlc(512))
                    .validate(runs).stream()
                            .filter(result -> !result.accepted())
                            .findFirst()
                            .map(result -> result.rejectedStep() + " " + result)
                            .orElse("");
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
