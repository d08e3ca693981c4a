package io.ngrid.benchmarks.everyday;

import io.ngrid.benchmarks.cluster.Peer;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The systems that run the JMS patterns. */
enum Column {
    ACTIVEMQ("ActiveMQ", null),
    SINGLE("NGrid, 1 node", ACTIVEMQ),
    KARAF("in Karaf", SINGLE),
    ARTEMIS("Artemis pair", null),
    LEADER("3 nodes, leader", ARTEMIS),
    FOLLOWER("3 nodes, follower", ARTEMIS),
    RELEASE(Peer.NGRID_RELEASE.toString(), null),
    BUILD("this build", RELEASE),
    RELEASE_FOLLOWER("release, follower", null),
    BUILD_FOLLOWER("build, follower", RELEASE_FOLLOWER);

    private final String title;
    private final @Nullable Column baseline;

    Column(String title, @Nullable Column baseline) {
        this.title = title;
        this.baseline = baseline;
    }

    static List<Column> of(boolean karaf, boolean release) {
        return release
                ? List.copyOf(EnumSet.range(RELEASE, BUILD_FOLLOWER))
                : EnumSet.range(ACTIVEMQ, FOLLOWER).stream()
                        .filter(column -> karaf || column != KARAF)
                        .toList();
    }

    /** What NGrid is compared with in this column, or null if this is another product or release. */
    @Nullable
    Column baseline() {
        return baseline;
    }

    @Override
    public String toString() {
        return title;
    }
}
