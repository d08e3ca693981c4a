package io.ngrid.benchmarks.everyday;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The systems of one run. */
public enum Comparison {
    BROKERS,
    BROKERS_AND_KARAF,
    /** Three nodes of this build and of the last release, each with its own client library on the leader. */
    RELEASE;

    List<Column> columns() {
        Set<Column> columns = this == RELEASE
                ? EnumSet.of(Column.RELEASE, Column.BUILD)
                : EnumSet.range(Column.ACTIVEMQ, Column.FOLLOWER);
        return columns.stream()
                .filter(column -> column != Column.KARAF || this == BROKERS_AND_KARAF)
                .toList();
    }
}
