package io.ngrid.benchmarks.cluster;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The CPU time used by the threads of NGrid's three nodes, in nanoseconds.
 *
 * @param wall elapsed time
 * @param used CPU time of each {@link Part}
 */
record CpuTime(long wall, long... used) {
    /** A group of threads. */
    enum Part {
        CALLERS_NODE("callers' node, loop", "node-1-loop"),
        LEADER("leader, loop", "node-3-loop"),
        THIRD_NODE("third node, loop", "node-2-loop"),
        LOGS("logs", "-log"),
        STATES("states", "-apply"),
        CHECKPOINTS("checkpoints", "-checkpoint"),
        /** Everything else: caller threads are short-lived, and the JVM's own threads are not listed. */
        REST("callers, JVM", "");

        private final String title;
        private final String thread;

        Part(String title, String thread) {
            this.title = title;
            this.thread = thread;
        }

        @Override
        public String toString() {
            return title;
        }
    }

    /** The totals of this process so far. */
    static CpuTime now() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long[] used = new long[Part.values().length];
        for (long id : threads.getAllThreadIds()) {
            ThreadInfo thread = threads.getThreadInfo(id);
            for (Part part : Part.values()) {
                if (thread != null
                        && part != Part.REST
                        && thread.getThreadName().endsWith(part.thread)) {
                    used[part.ordinal()] += Math.max(0, threads.getThreadCpuTime(id));
                }
            }
        }
        long process =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
        used[Part.REST.ordinal()] = process - LongStream.of(used).sum();
        return new CpuTime(System.nanoTime(), used);
    }

    /** The difference to an earlier sample. */
    CpuTime since(CpuTime before) {
        long[] delta = used.clone();
        Arrays.setAll(delta, i -> used[i] - before.used[i]);
        return new CpuTime(wall - before.wall, delta);
    }

    /** CPU microseconds per call for one group. */
    double micros(Part part, double calls) {
        return used[part.ordinal()] / 1e3 / calls;
    }

    /** The average number of busy processors. */
    double busy() {
        return LongStream.of(used).sum() / (double) wall;
    }

    /** Parses the output of {@link #toString}. */
    static CpuTime parse(String text) {
        long[] all = Arrays.stream(text.split(",")).mapToLong(Long::parseLong).toArray();
        return new CpuTime(all[0], Arrays.copyOfRange(all, 1, all.length));
    }

    /** Comma-separated values. */
    @Override
    public String toString() {
        return wall + LongStream.of(used).mapToObj(time -> "," + time).collect(Collectors.joining());
    }
}
