package io.ngrid.benchmarks.shaped;

import io.ngrid.benchmarks.cluster.Selection;
import java.util.ArrayList;
import java.util.List;

/**
 * One line of the plot, which is measured on a cluster of its own.
 *
 * @param kind the system
 * @param megabits the rate of each port in Mbit/s
 */
record Series(Kind kind, int megabits) {
    /** In this order, the groups are full, except that TLS has the processors to itself. */
    private static final List<Series> ALL = List.of(
            new Series(Kind.NATIVE, 100),
            new Series(Kind.ETCD, 100),
            new Series(Kind.NATIVE, 10),
            new Series(Kind.ETCD, 10),
            new Series(Kind.RELEASE, 100),
            new Series(Kind.JMS, 100),
            new Series(Kind.RELEASE, 10),
            new Series(Kind.TLS, 100),
            new Series(Kind.NATIVE, 1_000),
            new Series(Kind.RELEASE, 1_000),
            new Series(Kind.ETCD, 1_000));

    /** Series run concurrently up to this sum of their rates, so that two processors suffice. */
    private static final int CONCURRENT_MEGABITS = 220;

    enum Kind {
        NATIVE("NGrid"),
        RELEASE("release 1.12.0"),
        ETCD("etcd"),
        TLS("NGrid with TLS"),
        JMS("NGrid with JMS");

        final String title;

        Kind(String title) {
            this.title = title;
        }
    }

    /** Selects series by parts of their names, and returns the groups that run concurrently. */
    static List<List<Series>> select(List<String> only, List<String> skip) {
        Selection.requireMatches(ALL, only, skip);
        List<List<Series>> groups = new ArrayList<>();
        int room = 0;
        for (Series series : Selection.namedOrAll(ALL, only)) {
            if (!Selection.isNamed(skip).test(series)) {
                if (series.megabits > room) {
                    groups.add(new ArrayList<>());
                    room = CONCURRENT_MEGABITS;
                }
                groups.get(groups.size() - 1).add(series);
                room -= series.megabits;
            }
        }
        if (groups.isEmpty()) {
            throw new IllegalArgumentException("--skip omits every selected series");
        }
        return groups;
    }

    /** The calls per second that fill the leader's port, which carries a copy for each of the two followers. */
    double capacity() {
        return megabits * 1e6 / Byte.SIZE / (2 * OpenLoop.ELEMENT_BYTES);
    }

    /** The pending calls of a caller that limits itself. They fill the port, but drain well within an election timeout. */
    int modestWindow() {
        return (int) Math.max(4, capacity() / 4);
    }

    @Override
    public String toString() {
        return kind.title + ", " + megabits + " Mbit/s";
    }
}
