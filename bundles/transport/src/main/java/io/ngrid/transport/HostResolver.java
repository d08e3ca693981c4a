package io.ngrid.transport;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import shaded.io.ngrid.transport.netty.util.NetUtil;

/**
 * Resolves host names off the I/O thread, so that an unresponsive name server cannot delay heartbeats [H14]. Literal
 * addresses need no thread.
 */
final class HostResolver {
    private static final int THREADS = 4; // a hung lookup occupies one; each dialer has at most one lookup in flight

    private final WorkerPool workers;

    HostResolver(String node, ThreadFactory threads) {
        workers = new WorkerPool(node, "lookup", THREADS, threads);
    }

    /** Returns all addresses of a host. Fails with {@link RejectedExecutionException} if no thread is available. */
    CompletableFuture<List<InetAddress>> resolve(String host) {
        byte[] literal = NetUtil.createByteArrayFromIpAddressString(host);
        CompletableFuture<List<InetAddress>> found = new CompletableFuture<>();
        if (literal != null) {
            complete(found, host, literal);
        } else {
            try {
                workers.execute(() -> complete(found, host, null));
            } catch (RejectedExecutionException e) {
                found.completeExceptionally(e);
            }
        }
        return found;
    }

    private static void complete(CompletableFuture<List<InetAddress>> found, String host, byte @Nullable [] literal) {
        try {
            found.complete(
                    literal == null
                            ? List.of(InetAddress.getAllByName(host))
                            : List.of(InetAddress.getByAddress(host, literal)));
        } catch (UnknownHostException | OutOfMemoryError e) {
            found.completeExceptionally(e);
        }
    }

    void close() {
        workers.close();
    }
}
