package io.ngrid.jms.provider;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.exceptions.ProviderClosedException;
import org.jspecify.annotations.Nullable;

/**
 * The time until a connection ends. Qpid JMS never answers some requests of a lost connection, so calls wait for their answer only
 * that long. Thread-safe.
 */
final class Lifetime {

    /** An asynchronous operation of Qpid JMS. */
    interface Call {
        void start(AsyncResult result) throws ProviderException;
    }

    private static final class Answer implements AsyncResult {
        final CompletableFuture<@Nullable ProviderException> failure = new CompletableFuture<>();

        @Override
        public void onSuccess() {
            failure.complete(null);
        }

        @Override
        public void onFailure(ProviderException cause) {
            failure.complete(cause);
        }

        @Override
        public boolean isComplete() {
            return failure.isDone();
        }
    }

    private final Set<Answer> waiting = ConcurrentHashMap.newKeySet();
    private volatile @Nullable ProviderException end;

    boolean hasEnded() {
        return end != null;
    }

    void end(ProviderException cause) {
        end = cause;
        waiting.forEach(answer -> answer.onFailure(cause));
    }

    /** Blocks for a call, and returns its failure, or null. The thread keeps its interrupt flag. */
    @Nullable
    ProviderException await(Limit limit, Call call) {
        Answer answer = new Answer();
        waiting.add(answer);
        try {
            if (end != null) {
                return end;
            }
            call.start(answer);
            return await(answer, limit);
        } catch (ProviderException e) {
            return e;
        } catch (RejectedExecutionException e) {
            return new ProviderClosedException("The connection has ended", e);
        } finally {
            waiting.remove(answer);
        }
    }

    private static @Nullable ProviderException await(Answer answer, Limit limit) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return answer.failure.get(limit.pollNanos(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException | TimeoutException | ExecutionException e) {
                    interrupted |= e instanceof InterruptedException;
                }
                Limit.Reached reached = limit.check(interrupted);
                if (reached != null) {
                    answer.onFailure(reached); // a completed request is not repeated after a failover
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
