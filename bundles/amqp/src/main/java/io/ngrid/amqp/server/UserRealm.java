package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.Authenticator;
import io.ngrid.api.NGridException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Asks the configured {@link Authenticator}, on threads that may block. */
final class UserRealm implements Realm {
    private static final int THREADS = 4;

    private final AmqpConfig config;
    private final ThreadPoolExecutor pool;

    UserRealm(AmqpConfig config, ThreadFactory threads) {
        this.config = config;
        pool = new ThreadPoolExecutor(
                THREADS, THREADS, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(config.handshakesMax()), threads);
        pool.allowCoreThreadTimeOut(true);
    }

    @Override
    public CompletableFuture<Optional<Access>> login(String user, String password) {
        CompletableFuture<Optional<Access>> result = new CompletableFuture<>();
        try {
            pool.execute(() -> check(user, password, result));
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(new NGridException("Too many logins are waiting for the authenticator"));
        }
        return result;
    }

    private void check(String user, String password, CompletableFuture<Optional<Access>> result) {
        if (result.isDone()) {
            return; // the handshake has timed out
        }
        try {
            Set<String> roles = config.authenticator().authenticate(user, password);
            result.complete(roles.isEmpty() ? Optional.empty() : Optional.of(new Access(user, roles, config, null)));
        } catch (Throwable e) {
            result.completeExceptionally(e);
        }
    }

    void shutdown() {
        pool.shutdownNow();
    }
}
