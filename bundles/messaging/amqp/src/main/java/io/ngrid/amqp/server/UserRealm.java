package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.NGridException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks the configured {@link Authenticator}, on threads that may block. */
final class UserRealm implements Realm {
    private static final int THREADS = 4;

    private final AmqpConfig config;
    private final LoginFailures failures;
    private final ThreadPoolExecutor pool;

    UserRealm(AmqpConfig config, LoginFailures failures, ThreadFactory threads) {
        this.failures = failures;
        this.config = config;
        pool = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(config.get(AmqpSettings.HANDSHAKES_MAX)),
                threads);
        pool.allowCoreThreadTimeOut(true);
    }

    @Override
    public CompletableFuture<Optional<Login>> login(String user, String password) {
        CompletableFuture<Optional<Login>> result = new CompletableFuture<>();
        try {
            Future<?> task = pool.submit(() -> check(user, password, result));
            var _ = result.whenComplete((login, failure) -> {
                if (result.isCancelled()) {
                    task.cancel(true); // a realm that never answers would otherwise keep the thread
                }
            });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(new NGridException("Too many logins are waiting for the authenticator"));
        }
        return result;
    }

    private void check(String user, String password, CompletableFuture<Optional<Login>> result) {
        try {
            Set<String> roles = config.authenticator().authenticate(user, password);
            failures.checked(null);
            result.complete(roles.isEmpty() ? Optional.empty() : Optional.of(new Login(user, roles, password, null)));
        } catch (Throwable e) {
            // The interrupt after a client's departure says nothing about the realm.
            if (!result.isCancelled()) {
                failures.checked(e);
            }
            result.completeExceptionally(e);
        }
    }

    /** Blocks for at most {@code handshake.timeout}, and throws if the authenticator cannot decide in that time. */
    Optional<Login> check(String user, String password)
            throws InterruptedException, ExecutionException, TimeoutException {
        CompletableFuture<Optional<Login>> result = login(user, password);
        try {
            return result.get(config.get(AmqpSettings.HANDSHAKE_TIMEOUT).toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            failures.checked(new TimeoutException("the realm has not answered within handshake.timeout"));
            throw e;
        } finally {
            result.cancel(false);
        }
    }

    void shutdown() {
        pool.shutdownNow();
    }
}
