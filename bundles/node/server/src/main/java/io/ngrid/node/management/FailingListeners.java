package io.ngrid.node.management;

import io.ngrid.api.Printable;
import io.ngrid.spi.callback.ListenerThread.Retry;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.view.SetupProblem;
import java.util.Comparator;
import java.util.stream.Stream;

/** Describes the map listeners that keep failing, for a node's report. */
final class FailingListeners {
    /** Fewer failures take only a second or two, and need no operator. */
    private static final int MIN_FAILURES = 3;

    private static final int MAX_REPORTED = 100;

    private FailingListeners() {}

    static Stream<SetupProblem> of(ListenerThreads threads) {
        return threads.retries().stream()
                .filter(retry -> retry.failures() >= MIN_FAILURES)
                .sorted(Comparator.comparing(Retry::source).thenComparing(Retry::listener))
                .limit(MAX_REPORTED)
                .map(FailingListeners::problem);
    }

    private static SetupProblem problem(Retry retry) {
        return new SetupProblem(
                SetupProblem.Kind.LISTENER_FAILING,
                "map",
                retry.source(),
                "The listener " + Printable.value(retry.listener()) + " of map " + retry.source() + " has failed "
                        + retry.failures() + " times on one change, last with " + Printable.value(retry.error())
                        + ", and receives no later changes.");
    }
}
