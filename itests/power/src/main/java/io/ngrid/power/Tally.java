package io.ngrid.power;

import io.ngrid.power.node.Phase;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Counts the cuts that were aimed at each phase, and those that hit it. */
final class Tally {
    /** A single cut can miss by chance, if the phase ends before the chosen step. */
    private static final int MISSES_THAT_FAIL = 4;

    private final Map<Phase, Integer> aimed = new EnumMap<>(Phase.class);
    private final Map<Phase, Integer> hit = new EnumMap<>(Phase.class);

    void count(Phase phase, boolean wasHit) {
        aimed.merge(phase, 1, Integer::sum);
        hit.merge(phase, wasHit ? 1 : 0, Integer::sum);
    }

    int cuts() {
        return aimed.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** @throws Violation if a phase is never hit, because the run then proves nothing about it */
    void checkCoverage() {
        aimed.forEach((phase, count) -> {
            if (count >= MISSES_THAT_FAIL && hit.getOrDefault(phase, 0) == 0) {
                throw new Violation("NOT_HIT", "none of " + count + " cuts hit the phase " + phase);
            }
        });
    }

    String table() {
        StringBuilder table = new StringBuilder(row("phase", "aimed", "hit"));
        aimed.forEach((phase, count) -> table.append(row(phase, count, hit.getOrDefault(phase, 0))));
        return table.toString();
    }

    private static String row(Object phase, Object aimed, Object hit) {
        return String.format(Locale.ROOT, "%-10s %6s %6s%n", phase, aimed, hit);
    }
}
