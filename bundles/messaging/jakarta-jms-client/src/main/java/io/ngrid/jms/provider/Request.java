package io.ngrid.jms.provider;

import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.NoOpAsyncResult;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.WrappedAsyncResult;
import org.jspecify.annotations.Nullable;

/**
 * A request that the failover provider repeats on each new physical connection, until it has an answer or its caller abandons it.
 * Thread-safe.
 */
final class Request implements AsyncResult {
    private enum State {
        PENDING,
        SUCCEEDED,
        FAILED,
        ABANDONED
    }

    private final Runnable onSuccess;
    private final Runnable onLateSuccess;

    private State state = State.PENDING;
    private AsyncResult waiter = NoOpAsyncResult.INSTANCE;
    private int transmissions;

    /**
     * @param onSuccess runs on the I/O thread, so that it precedes a failover and all later events
     * @param onLateSuccess runs instead if the caller has abandoned the request
     */
    Request(Runnable onSuccess, Runnable onLateSuccess) {
        this.onSuccess = onSuccess;
        this.onLateSuccess = onLateSuccess;
    }

    /** Blocks for the request, and returns its failure, or null. After a failure, it is never transmitted again. */
    @Nullable
    ProviderException await(Lifetime lifetime, Limit limit, Lifetime.Call call) {
        ProviderException failure = lifetime.await(limit, answer -> {
            synchronized (this) {
                waiter = answer;
            }
            call.start(this);
        });
        synchronized (this) {
            if (state == State.PENDING) {
                state = State.ABANDONED;
            }
            return state == State.SUCCEEDED ? null : failure;
        }
    }

    /**
     * Runs the transmission of a request, unless it is abandoned.
     *
     * @param wrapper the failover provider's request, which that provider forgets only when it is completed
     */
    static void transmit(AsyncResult wrapper, Lifetime.Call transmission) throws ProviderException {
        if (!(wrapper instanceof WrappedAsyncResult wrapped
                && wrapped.getWrappedRequest() instanceof Request request)) {
            transmission.start(wrapper);
        } else if (!request.transmitUnlessAbandoned(wrapper, transmission)) {
            wrapper.onFailure(new ProviderException("The caller has abandoned the request"));
        }
    }

    /** The lock puts the transmission into the I/O thread's queue before any cancellation. */
    private synchronized boolean transmitUnlessAbandoned(AsyncResult wrapper, Lifetime.Call transmission)
            throws ProviderException {
        if (state == State.ABANDONED) {
            return false;
        }
        transmission.start(wrapper);
        transmissions++;
        return true;
    }

    /** Returns how many physical connections have accepted the request. */
    synchronized int transmissions() {
        return transmissions;
    }

    @Override
    public void onSuccess() {
        boolean isLate;
        synchronized (this) {
            isLate = state == State.ABANDONED;
            if (state == State.PENDING) {
                state = State.SUCCEEDED;
                onSuccess.run();
                waiter.onSuccess();
            }
        }
        if (isLate) {
            onLateSuccess.run();
        }
    }

    @Override
    public synchronized void onFailure(ProviderException cause) {
        if (state == State.PENDING) {
            state = State.FAILED;
            waiter.onFailure(cause);
        }
    }

    @Override
    public synchronized boolean isComplete() {
        return state == State.SUCCEEDED || state == State.FAILED;
    }
}
