package io.ngrid.testkit;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Adapts Awaitility's defaults to a busy machine. JUnit finds this class as a service. */
public final class AwaitilityDefaults implements LauncherSessionListener {
    private static final Duration FIRST_INTERVAL = Duration.ofMillis(100);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(1);

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Awaitility.setDefaultTimeout(Timeouts.HANG);
        // A poll can be an SSH login, which takes processor time from the process that the test waits for.
        Awaitility.setDefaultPollDelay(FIRST_INTERVAL);
        Awaitility.setDefaultPollInterval((count, previous) -> count == 1
                ? FIRST_INTERVAL
                : Collections.min(List.of(previous.plus(previous.dividedBy(10)), MAX_INTERVAL)));
    }
}
