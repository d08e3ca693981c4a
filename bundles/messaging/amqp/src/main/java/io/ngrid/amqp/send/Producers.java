package io.ngrid.amqp.send;

import io.ngrid.amqp.destination.Destinations;
import io.ngrid.amqp.destination.Target;
import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.LinkHandler;
import io.ngrid.amqp.transaction.Transaction;
import io.ngrid.amqp.transaction.Transactions;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.engine.Session;

/** The links on which one client sends. Use it only on the connection's loop. */
public final class Producers {
    private record Route(Session session, String address) {}

    /** @param ended completes when the commit has ended, and everything before it on its route */
    private record Commit(Transaction transaction, CompletableFuture<?> ended) {}

    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(null);

    private final Client client;
    private final Grid grid;
    private final Destinations destinations;
    private final Transactions transactions;
    private final Map<Route, SendPipeline> pipelines = new HashMap<>();

    /** The latest commit that is under way for each route. */
    private final Map<Route, Commit> commits = new HashMap<>();

    /** Creates the producers of a connection. */
    public Producers(Client client, Grid grid, Destinations destinations, Transactions transactions) {
        this.client = client;
        this.grid = grid;
        this.destinations = destinations;
        this.transactions = transactions;
    }

    /** Begins to open or refuse a link. */
    public LinkHandler attach(Receiver link) {
        return new ProducerLink(client, destinations, transactions, link, this).open();
    }

    /**
     * Puts a commit behind what a session has sent or committed to an address, for a client that does not wait for answers.
     *
     * @return a future that completes when the commit may start. If it is called again, that of the first call still applies
     */
    CompletableFuture<?> enqueue(Session session, String address, Transaction transaction) {
        Route route = new Route(session, address);
        Commit previous = commits.get(route);
        if (previous != null && previous.transaction().equals(transaction)) {
            return DONE;
        }
        SendPipeline pipeline = pipelines.get(route);
        CompletableFuture<?> earlier = CompletableFuture.allOf(
                previous == null ? DONE : previous.ended(), pipeline == null ? DONE : pipeline.flushed());
        Commit commit = new Commit(transaction, CompletableFuture.allOf(earlier, transaction.ended()));
        commits.put(route, commit);
        var _ = commit.ended().thenRun(() -> commits.remove(route, commit));
        return earlier;
    }

    /** Withholds the destination of a message, and thereby the message, until the earlier commits of its route have ended. */
    CompletableFuture<Target> afterCommits(Session session, String address, CompletableFuture<Target> target) {
        Commit latest = commits.isEmpty() ? null : commits.get(new Route(session, address));
        return latest == null ? target : latest.ended().thenCompose(ended -> target);
    }

    SendPipeline pipeline(Session session, String address) {
        return pipelines.computeIfAbsent(
                new Route(session, address), route -> new SendPipeline(client, grid, () -> pipelines.remove(route)));
    }
}
