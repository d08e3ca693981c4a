package io.ngrid.replication.core;

import io.ngrid.spi.Member;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects the followers that receive each entry immediately [R4]: only as many as the replication quorum needs. Entries
 * for the other followers are batched, which saves messages and fsyncs.
 *
 * <p>The selection samples a few entries that are sent to everyone, and picks the followers that acknowledge first. The
 * node whose clients write the most is preferred if it is sometimes among the fastest. When a commit takes longer than
 * usual, all followers are sent their entries immediately. If that happens repeatedly, the selection starts again.
 */
final class EagerFollowerSelector {
    /** Maximum time that entries for the other followers are held back for batching. */
    static final long BATCH_DELAY_NANOS = 5_000_000L;

    /** A follower that lacks this many bytes is sent entries immediately. */
    static final long BATCH_BYTES = 32 << 10;

    private static final int SAMPLES = 8;
    private static final int MIN_WINS_IF_PREFERRED = 2;
    private static final int TIMEOUT_PENALTY = 8;
    private static final int MAX_PENALTY = 2 * TIMEOUT_PENALTY;
    private static final long MIN_TIMEOUT_NANOS = 1_000_000L;
    private static final long MAX_TIMEOUT_NANOS = 20_000_000L;
    private static final long PAUSE_NANOS = 100_000_000L;

    private final Map<Progress, Integer> wins = new HashMap<>();
    private int samples;
    private List<Progress> selected = List.of();
    private @Nullable Member preferred;
    private long pausedUntilNanos;
    private long answerable;
    private long lastProgressNanos;
    private boolean outstanding;

    /** Whether the selected followers are currently overdue. */
    private boolean overdue;

    /** A penalty that rises on each timeout and decays with progress. */
    private int penalty;

    /** Moving average of the time between advances of the replicated index. */
    private long averageNanos;

    EagerFollowerSelector(long nowNanos) {
        pause(nowNanos);
    }

    /** Disables batching for a while. */
    private void pause(long nowNanos) {
        resetSelection();
        pausedUntilNanos = nowNanos + PAUSE_NANOS;
    }

    private void resetSelection() {
        selected = List.of();
        wins.clear();
        samples = 0;
        penalty = 0;
    }

    /** Prefers the node whose clients write the most, and restarts the selection. */
    void prefer(Member node) {
        preferred = node;
        resetSelection();
    }

    /**
     * Updates the selection after every leader event.
     *
     * @param voters the other voters, or an empty collection to disable batching
     * @param needed how many of them must store an entry before it is acknowledged
     * @param reached the index that this many voters have stored
     * @param last the index of the last entry
     */
    void observe(Collection<Progress> voters, int needed, long reached, long last, long nowNanos) {
        boolean advanced = reached > answerable;
        if (advanced && outstanding) {
            averageNanos += (nowNanos - lastProgressNanos - averageNanos) / 8;
        }
        if (advanced || !outstanding) {
            lastProgressNanos = nowNanos;
        }
        if (advanced) {
            overdue = false;
            penalty = Math.max(0, penalty - 1);
        }
        answerable = Math.max(answerable, reached);
        outstanding = reached < last;
        if (voters.isEmpty()) {
            pause(nowNanos);
        } else if (nowNanos >= deadlineNanos()) {
            overdue = true;
            penalty += TIMEOUT_PENALTY;
            if (penalty > MAX_PENALTY) {
                resetSelection();
            }
        } else if (advanced && selected.isEmpty() && nowNanos >= pausedUntilNanos) {
            sample(voters, needed, reached);
        }
    }

    private void sample(Collection<Progress> voters, int needed, long reached) {
        for (Progress voter : voters) {
            if (voter.match() >= reached) {
                wins.merge(voter, 1, Integer::sum);
            }
        }
        if (++samples == SAMPLES) {
            selected = voters.stream()
                    .sorted(Comparator.comparing(this::rank).reversed())
                    .limit(needed)
                    .toList();
        }
    }

    private int rank(Progress voter) {
        int won = wins.getOrDefault(voter, 0);
        return won >= MIN_WINS_IF_PREFERRED && voter.member().equals(preferred) ? SAMPLES + 1 : won;
    }

    /** Returns when batching will be suspended unless the replicated index advances. */
    long deadlineNanos() {
        long timeoutNanos = Math.clamp(4 * averageNanos, MIN_TIMEOUT_NANOS, MAX_TIMEOUT_NANOS);
        return outstanding && !overdue && !selected.isEmpty() ? lastProgressNanos + timeoutNanos : Long.MAX_VALUE;
    }

    /** Returns the selected followers, or an empty list if all followers are sent entries immediately. */
    List<Progress> selected() {
        return selected;
    }

    /** Returns whether entries for the given follower may be held back for batching. */
    boolean mayDelay(Progress follower) {
        return !overdue && !selected.isEmpty() && !selected.contains(follower);
    }
}
