package io.ngrid.node.management;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.Printable;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.loop.NodeOperations;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.Transferred;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Runs the operations that need the leader, on this node or by forwarding them. Thread-safe. */
public final class LeaderCalls {
    private static final long CHECK_MILLIS = 200;

    /** The leader applies its own timeouts. This one only guards against a lost reply. */
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final NodeEngine engine;
    private final Map<Long, CompletableFuture<Notice.Reply>> pending = new ConcurrentHashMap<>();

    /** Starts at random, so that a late reply to a previous process matches no call. */
    private final AtomicLong ids = new AtomicLong(ThreadLocalRandom.current().nextLong());

    LeaderCalls(NodeEngine engine) {
        this.engine = engine;
    }

    public Transferred transferLeadership(@Nullable NodeId to) {
        String[] result = run(Notice.Command.TRANSFER, to == null ? "" : to.value(), "while transferring leadership")
                .split(" ", 2);
        return new Transferred(new NodeId(result[0]), Long.parseLong(result[1]));
    }

    public String promote(NodeId node) {
        return run(Notice.Command.PROMOTE, node.value(), "while promoting " + node);
    }

    public String remove(NodeId node) {
        return run(Notice.Command.REMOVE, node.value(), "while removing " + node);
    }

    public String replicationQuorum(int value) {
        return run(Notice.Command.QUORUM, String.valueOf(value), "while changing the replication quorum");
    }

    public String upgrade(boolean withoutAbsent) {
        return run(Notice.Command.UPGRADE, String.valueOf(withoutAbsent), "while upgrading the cluster");
    }

    private String run(Notice.Command command, String argument, String activity) {
        NodeStatus status = status();
        NodeId leader = status.leader();
        if (leader == null
                || leader.equals(status.node())
                || (command == Notice.Command.TRANSFER && argument.equals(leader.value()))) {
            return await(execute(command, argument), activity);
        }
        long id = ids.incrementAndGet();
        CompletableFuture<Notice.Reply> reply = new CompletableFuture<>();
        pending.put(id, reply);
        try {
            // The published status can predate a reconnection.
            long connection = connection(await(engine.operations().status(0, 0), activity), leader);
            if (!await(
                    engine.operations().send(leader, NoticeCodec.encode(new Notice.Call(id, command, argument))),
                    activity)) {
                throw new IllegalStateException(
                        "nothing was changed: the leader " + leader + " is unreachable; try again");
            }
            return awaitReply(reply, leader, connection, activity);
        } finally {
            pending.remove(id);
        }
    }

    private String awaitReply(CompletableFuture<Notice.Reply> future, NodeId leader, long connection, String activity) {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        boolean lost = false;
        while (true) {
            try {
                Notice.Reply reply = future.get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
                if (!reply.succeeded()) {
                    throw new IllegalStateException(reply.text());
                }
                return reply.text();
            } catch (TimeoutException e) {
                if (lost) {
                    throw new IllegalStateException(
                            "outcome unknown: the leader " + leader + " did not reply " + activity
                                    + "; check the result with ngrid:node-list and ngrid:status",
                            e);
                }
                // Waits once more, because the reply may have arrived just before the connection closed.
                lost = connection(status(), leader) != connection
                        || status().state() == NodeState.CLOSED
                        || System.nanoTime() - deadline > 0;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted " + activity, e);
            } catch (ExecutionException e) {
                throw new AssertionError("replies never complete exceptionally", e);
            }
        }
    }

    /** Identifies the current connection to a peer; -1 if there is none. */
    private static long connection(NodeStatus status, NodeId peer) {
        return status.peers().stream()
                .filter(each -> each.node().equals(peer) && each.connected())
                .mapToLong(NodeStatus.PeerView::reconnects)
                .findAny()
                .orElse(-1);
    }

    void received(Notice.Reply reply) {
        CompletableFuture<Notice.Reply> future = pending.get(reply.id());
        if (future != null) {
            future.complete(reply);
        }
    }

    /** Runs a peer's call. It is never forwarded again, so calls cannot circulate. */
    void received(NodeId from, Notice.Call call) {
        var _ = execute(call.command(), call.argument()).whenComplete((result, error) -> {
            Throwable cause =
                    error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
            var _ = engine.operations()
                    .send(
                            from,
                            NoticeCodec.encode(new Notice.Reply(
                                    call.id(),
                                    cause == null,
                                    cause == null ? result : Printable.message(cause.getMessage()))));
        });
    }

    private CompletableFuture<String> execute(Notice.Command command, String argument) {
        NodeOperations operations = engine.operations();
        return switch (command) {
            case TRANSFER ->
                operations
                        .transferLeadership(argument.isEmpty() ? null : new NodeId(argument))
                        .thenApply(result -> result.leader() + " " + result.millis());
            case PROMOTE -> operations.promote(new NodeId(argument));
            case REMOVE -> operations.remove(new NodeId(argument));
            case QUORUM -> operations.replicationQuorum(Integer.parseInt(argument));
            case UPGRADE -> operations.upgrade(Boolean.parseBoolean(argument));
        };
    }

    private NodeStatus status() {
        return Objects.requireNonNull(engine.status());
    }

    /** Waits for an operation of the event loop, and rethrows its exception. */
    public static <T> T await(CompletableFuture<T> future, String activity) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted " + activity, e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
    }
}
