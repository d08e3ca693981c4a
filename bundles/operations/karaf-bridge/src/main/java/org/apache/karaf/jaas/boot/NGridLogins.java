package org.apache.karaf.jaas.boot;

import java.security.AccessControlContext;
import java.security.Principal;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the calls of the JDK that have the same names. On Java 25, a thread inherits no login. Here, a login belongs to a task and never to a
 * thread, so a pool cannot pass it to another user.
 */
@NullMarked
public final class NGridLogins {
    private NGridLogins() {}

    /** Karaf always passes the context of the current call. */
    @SuppressWarnings("removal")
    public static @Nullable Subject getSubject(AccessControlContext current) {
        return Subject.current();
    }

    /** Returns a task that runs with the current login, or with none if there is none. */
    public static Runnable carry(Runnable task) {
        Subject user = Subject.current();
        return () -> Subject.callAs(user, Executors.callable(task));
    }

    /** Runs the jobs and pipes of a shell session. */
    public static ExecutorService newCachedThreadPool(ThreadFactory threads) {
        return new ThreadPoolExecutor(0, Integer.MAX_VALUE, 60, TimeUnit.SECONDS, new SynchronousQueue<>(), threads) {
            @Override
            public void execute(Runnable task) {
                super.execute(carry(task));
            }
        };
    }

    /** Repeats the command of {@code watch}. */
    public static ScheduledFuture<?> scheduleAtFixedRate(
            ScheduledExecutorService timer, Runnable task, long delay, long period, TimeUnit unit) {
        return timer.scheduleAtFixedRate(carry(task), delay, period, unit);
    }

    /** Returns the names of the principals that have one of Karaf's classes, such as {@code RolePrincipal}. */
    static Stream<String> names(Subject user, String type) {
        return user.getPrincipals().stream()
                .filter(principal -> principal.getClass().getSimpleName().equals(type))
                .map(Principal::getName);
    }
}
