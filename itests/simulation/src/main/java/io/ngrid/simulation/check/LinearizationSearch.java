package io.ngrid.simulation.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Searches for a linearization: an ordering of the calls that respects real time and session order, and in which every
 * result is correct. The search is depth-first and memoizes the set of placed calls together with the state (Wing and
 * Gong, with Lowe's memoization). A call with an unknown outcome may be placed or omitted. Valid histories need little
 * backtracking, because the model knows all results in advance.
 */
final class LinearizationSearch {
    enum Verdict {
        FOUND,
        NONE,
        UNDECIDED
    }

    private record Key(long calls, long other, long state) {}

    private static final class Frame {
        final int[] candidates;
        int next;
        int taken = -1;
        long clockBefore;
        int positionBefore;

        Frame(int[] candidates) {
            this.candidates = candidates;
        }
    }

    private final List<TimedCall> calls;
    private final SequentialModel model;
    private final int limit;
    private final int[] following;
    private final int[] preceding;
    private final long[] mark;
    private final long[] otherMark;
    private final int[] session;
    private final int[] position;
    private final Set<Key> visited = new HashSet<>();
    private final int[] sessionPosition;
    private long clock = Long.MIN_VALUE;
    private long hash;
    private long otherHash;
    private int certainLeft;
    private int fewestLeft = Integer.MAX_VALUE;
    private List<TimedCall> stuck = List.of();

    /**
     * @param calls the calls, sorted by {@code earliest}
     * @param model the model, which identifies calls by their index in that list
     * @param limit maximum number of states to visit
     */
    LinearizationSearch(List<TimedCall> calls, SequentialModel model, int limit) {
        this.calls = calls;
        this.model = model;
        this.limit = limit;
        int n = calls.size();
        following = new int[n + 1];
        preceding = new int[n + 1];
        mark = new long[n];
        otherMark = new long[n];
        session = new int[n];
        position = new int[n];
        SplittableRandom random = new SplittableRandom(n);
        Map<String, Integer> sessions = new HashMap<>();
        for (int i = 0; i < n; i++) {
            TimedCall call = calls.get(i);
            mark[i] = random.nextLong();
            otherMark[i] = random.nextLong();
            session[i] = sessions.computeIfAbsent(call.call.session(), s -> sessions.size());
            position[i] = call.ordered ? (int) call.call.number() : 0;
            certainLeft += call.certain ? 1 : 0;
        }
        sessionPosition = new int[sessions.size()];
        for (int i = 0; i <= n; i++) { // a circular list with n as its sentinel
            following[i] = i == n ? 0 : i + 1;
            preceding[i] = i == 0 ? n : i - 1;
        }
    }

    Verdict run() {
        Deque<Frame> path = new ArrayDeque<>();
        path.push(new Frame(candidates()));
        while (certainLeft > 0) {
            Frame frame = path.peek();
            if (frame == null) {
                return Verdict.NONE;
            }
            if (frame.taken >= 0) { // backtracking
                backtrack(frame);
            }
            if (frame.next == frame.candidates.length) {
                path.pop();
            } else if (take(frame)) {
                if (visited.size() > limit) {
                    return Verdict.UNDECIDED;
                }
                path.push(new Frame(candidates()));
            }
        }
        return Verdict.FOUND;
    }

    /** The calls that could not be placed at the deepest point of the search. */
    List<TimedCall> stuck() {
        return stuck;
    }

    private boolean take(Frame frame) {
        int call = frame.candidates[frame.next++];
        boolean isOnlyChoice = calls.get(call).certain && model.isReadOnly(call) && excludesNoOtherCall(call);
        if (!model.tryApply(call)) {
            return false;
        }
        if (isOnlyChoice) { // any other candidate could just as well follow this read
            frame.next = frame.candidates.length;
        }
        enter(frame, call);
        if (visited.add(new Key(hash, otherHash, model.hash()))) {
            return true;
        }
        backtrack(frame);
        return false;
    }

    private void enter(Frame frame, int call) {
        TimedCall timed = calls.get(call);
        frame.taken = call;
        frame.clockBefore = clock;
        frame.positionBefore = sessionPosition[session[call]];
        clock = Math.max(clock, timed.earliest);
        if (timed.write) {
            sessionPosition[session[call]] = Math.max(sessionPosition[session[call]], position[call]);
        }
        following[preceding[call]] = following[call];
        preceding[following[call]] = preceding[call];
        hash ^= mark[call];
        otherHash ^= otherMark[call];
        certainLeft -= timed.certain ? 1 : 0;
    }

    private void backtrack(Frame frame) {
        int call = frame.taken;
        frame.taken = -1;
        model.undo();
        clock = frame.clockBefore;
        sessionPosition[session[call]] = frame.positionBefore;
        following[preceding[call]] = call;
        preceding[following[call]] = call;
        hash ^= mark[call];
        otherHash ^= otherMark[call];
        certainLeft += calls.get(call).certain ? 1 : 0;
    }

    /** The calls that may come next, most likely first. */
    private int[] candidates() {
        List<Integer> found = new ArrayList<>();
        long bound = Call.NEVER;
        Map<Integer, Integer> open = new HashMap<>(); // per session: position of the first unplaced write with a result
        // and of the first unplaced write that certainly took effect
        Map<Integer, Integer> openWrites = new HashMap<>();
        int end = calls.size();
        for (int i = following[end]; i != end && calls.get(i).earliest <= bound; i = following[i]) {
            TimedCall call = calls.get(i);
            if (call.certain) {
                bound = Math.min(bound, call.latest);
                if (call.write && call.ordered) {
                    openWrites.merge(session[i], position[i], Math::min);
                    if (call.answered) {
                        open.merge(session[i], position[i], Math::min);
                    }
                }
            }
            if (isLive(i)) {
                found.add(i);
            }
        }
        long latest = bound;
        found.removeIf(i -> calls.get(i).earliest > latest
                || calls.get(i).ordered
                        && position[i]
                                > (calls.get(i).write ? openWrites : open).getOrDefault(session[i], Integer.MAX_VALUE));
        found.sort(Comparator.comparingLong(model::rank));
        if (certainLeft < fewestLeft) {
            fewestLeft = certainLeft;
            stuck = found.stream().map(calls::get).toList();
        }
        return found.stream().mapToInt(i -> i).toArray();
    }

    /** Whether a call can still be placed after those already placed. */
    private boolean isLive(int i) {
        TimedCall call = calls.get(i);
        return call.latest >= clock && !(call.ordered && call.write && position[i] < sessionPosition[session[i]]);
    }

    /** Whether placing a read-only call now excludes no other call. */
    private boolean excludesNoOtherCall(int readIndex) {
        TimedCall read = calls.get(readIndex);
        int end = calls.size();
        for (int i = following[end]; i != end && calls.get(i).earliest <= read.latest; i = following[i]) {
            TimedCall call = calls.get(i);
            boolean excluded = call.latest < read.earliest
                    || read.write
                            && read.ordered
                            && call.ordered
                            && call.write
                            && session[i] == session[readIndex]
                            && position[i] < position[readIndex];
            if (excluded && !call.certain && isLive(i)) {
                return false;
            }
        }
        return true;
    }
}
