package io.ngrid.node.client;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Declaration;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.DryRun;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.settings.SettingsDiff;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.Audit;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One declaration of this node [Q57]. It is sent until the cluster has recorded it, and again if that record is gone: after the object was
 * recreated, or the node has joined another cluster. Thread-safe.
 */
final class ActiveDeclaration {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveDeclaration.class);

    /** A replica may lack the change that removes a difference, so one is reported only after this many checks. */
    private static final int CHECKS_BEFORE_REPORT = 3;

    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(null);

    /**
     * The response of the cluster.
     *
     * @param cluster null if this node had not applied its formation yet
     * @param index the object existed at this index
     * @param refusal why the cluster has refused it, or some of its edits; empty otherwise
     * @param isPartial whether a repetition may apply further edits
     */
    private record Response(@Nullable Object cluster, int level, long index, String refusal, boolean isPartial) {}

    final DeclaredObject object;
    final Declaration declaration;
    private final String source;
    private final GridClient client;
    private final Audit.Sink audit;
    private final RunningNodes running;
    private final long timeoutNanos;

    // Guarded by this.
    private CompletableFuture<?> inFlight = DONE;
    private boolean closed;

    private volatile @Nullable Response response;
    private volatile @Nullable NodeCondition condition;

    /** Used only by the thread that calls {@link #check}. */
    private int differingChecks;

    /** @param source names the file, properties, listener or program in messages */
    ActiveDeclaration(
            DeclaredObject object,
            Declaration declaration,
            String source,
            GridClient client,
            Audit.Sink audit,
            RunningNodes running,
            long timeoutNanos) {
        this.object = object;
        this.declaration = declaration;
        this.source = source;
        this.client = client;
        this.audit = audit;
        this.running = running;
        this.timeoutNanos = timeoutNanos;
    }

    boolean isPending() {
        return response == null;
    }

    /** Why it is not in effect, as of the last check; null if it is. */
    @Nullable
    NodeCondition condition() {
        return condition;
    }

    /** Prevents further sends, and returns the one in progress. */
    synchronized CompletableFuture<?> close() {
        closed = true;
        return inFlight;
    }

    /** Keeps a send that is in progress from being overtaken, which would count as a rollback. */
    synchronized void replace(ActiveDeclaration predecessor) {
        inFlight = predecessor.close();
    }

    /** Sends it if it is pending. The result completes with the response, even if that is a refusal. */
    CompletableFuture<?> sendIfPending() {
        CompletableFuture<?> start = new CompletableFuture<>();
        CompletableFuture<?> sent;
        synchronized (this) {
            if (!isPending()) {
                return DONE;
            }
            sent = inFlight.handle((result, error) -> start)
                    .thenCompose(unlocked -> unlocked)
                    .thenCompose(unlocked -> send());
            inFlight = sent;
        }
        start.complete(null);
        return sent;
    }

    private CompletableFuture<Boolean> send() {
        synchronized (this) {
            if (closed || !isPending()) {
                return CompletableFuture.completedFuture(false);
            }
        }
        int level = client.level();
        Object cluster = clusterOf(client.state());
        if (level < FeatureLevel.SAFE_DECLARATIONS
                && !declaration.isComplete()
                && declaration.keys().isEmpty()) {
            response = new Response(cluster, level, 0, "", false); // that level resets no limit
            return CompletableFuture.completedFuture(true);
        }
        List<String> nodes = running.possible();
        Action action = action(level, nodes);
        try {
            client.selectors().check(action);
        } catch (ConfigurationException e) {
            respond(new Response(cluster, level, 0, String.valueOf(e.getMessage()), true));
            return CompletableFuture.completedFuture(false);
        }
        return client.write(action, timeoutNanos)
                .thenApply(GridClient.WriteResult::result)
                .exceptionallyCompose(ActiveDeclaration::asRefusal)
                .thenCompose(result -> awaitsConnections(executed(action, result), nodes)
                        .thenCompose(waits -> waits
                                ? running.whenComplete().thenCompose(_ -> send())
                                : CompletableFuture.completedFuture(accept(result, cluster, level))));
    }

    /** Whether an edit waits only for nodes that this one may yet reach. The first call of the handle then waits for the decision. */
    private CompletableFuture<Boolean> awaitsConnections(Result result, List<String> nodes) {
        if (!(result instanceof Result.Declared declared)
                || declared.deferred().isEmpty()
                || !nodes.contains(Declaration.OTHER_NODES)) {
            return CompletableFuture.completedFuture(false);
        }
        return client.stateWatch()
                .whenApplied(client::state, declared.index(), timeoutNanos)
                .thenApply(state -> new DryRun(state).execute(action(state.level(), running.known()))
                                instanceof Result.Declared alone
                        && !alone.changes().isEmpty())
                .exceptionally(_ -> false); // a later check repeats the declaration
    }

    private boolean accept(Result result, @Nullable Object cluster, int level) {
        if (result instanceof Result.Declared declared) {
            warnIfDeferred(declared);
            respond(new Response(cluster, level, declared.index(), declared.refused(), declared.isPartial()));
            return true;
        }
        if (result instanceof Result.Failed failed
                && failed.reason() != Result.Reason.UNKNOWN_NAME) { // otherwise it waits for its object
            respond(new Response(cluster, level, 0, failed.message(), true));
        }
        return false;
    }

    /** The handle must keep working if the leader has no memory for an edit [Q33]. */
    private static CompletableFuture<Result> asRefusal(Throwable error) {
        return error.getCause() instanceof StorageFullException full
                ? CompletableFuture.completedFuture(
                        new Result.Failed(Result.Reason.STORAGE_FULL, String.valueOf(full.getMessage())))
                : CompletableFuture.failedFuture(error);
    }

    private Action action(int level, List<String> nodes) {
        return object.declaring(level < FeatureLevel.SAFE_DECLARATIONS ? declaration : declaration.withRunning(nodes));
    }

    private Result executed(Action action, Result result) {
        if (result instanceof Result.Declared declared) {
            client.selectors().executed(action);
            if (!declared.changes().isEmpty()) {
                audit(true, "changed " + declared.changes());
            }
        }
        return result;
    }

    private void warnIfDeferred(Result.Declared declared) {
        if (!declared.deferred().isEmpty() && client.warnings().isNew(source + object + " deferred")) {
            LOG.warn(
                    "{}",
                    Printable.of(source + " does not change " + object.kind() + " " + Names.unqualified(object.name())
                            + " yet: " + declared.deferred() + ". Edit that source too, or run ngrid:" + object.kind()
                            + "-set"));
        }
    }

    private void respond(Response received) {
        response = received;
        if (!received.refusal().isEmpty() && client.warnings().isNew(source + object + declaration)) {
            audit(false, received.refusal());
        }
    }

    private void audit(boolean succeeded, String result) {
        audit.audit(
                new Actor(source, Actor.Channel.JAVA),
                object.kind() + "-set",
                Names.unqualified(object.name()),
                succeeded,
                result);
    }

    private static @Nullable Object clusterOf(@Nullable GridState state) {
        return state == null || state.formation() == null
                ? null
                : state.formation().cluster();
    }

    /** Sends it if that is due, and updates its {@link #condition}. One thread at a time. */
    void check(GridState state) {
        long created = object.created(state);
        Response last = response;
        boolean differs = false;
        if (created == 0 || last == null || state.appliedIndex() < last.index()) {
            report(null);
        } else {
            SettingsDiff differences = object.differences(declaration.keys(), state);
            differs = last.isPartial() || !differences.isEmpty();
            if (!last.refusal().isEmpty()) {
                report(source + " has a refused edit, which will be retried: " + last.refusal());
            } else {
                report(differences.isEmpty() ? null : source + " differs from the cluster's settings: " + differences);
            }
        }
        boolean isDue = created > 0
                && (last == null || isOutdated(last, created, state) || (differs && canProgress(last, state)));
        if (isDue && becomePending(last)) {
            var _ = sendIfPending(); // the next check repeats it after a failure
        }
    }

    /** Returns false if it is being sent, or has got another response meanwhile. */
    private synchronized boolean becomePending(@Nullable Response outdated) {
        if (!inFlight.isDone() || !Objects.equals(response, outdated)) {
            return false;
        }
        response = null;
        return true;
    }

    private static boolean isOutdated(Response last, long created, GridState state) {
        return !Objects.equals(last.cluster(), clusterOf(state))
                || last.level() < state.level()
                || (last.index() > 0 && created > last.index());
    }

    /** The local replica shows when a repetition has an effect, so a lasting refusal or difference writes nothing to the log. */
    private boolean canProgress(Response last, GridState state) {
        return new DryRun(state).execute(action(state.level(), running.possible())) instanceof Result.Declared result
                && (!result.changes().isEmpty()
                        || (last.isPartial() && !result.isPartial())
                        || last.refusal().isEmpty() != result.refused().isEmpty());
    }

    private void report(@Nullable String problem) {
        differingChecks = problem == null ? 0 : Math.min(differingChecks + 1, CHECKS_BEFORE_REPORT);
        NodeCondition before = condition;
        if (problem == null || differingChecks < CHECKS_BEFORE_REPORT) {
            condition = null;
        } else if (before == null || !before.summary().equals(problem)) {
            LOG.warn("{}", Printable.of(problem));
            condition = NodeCondition.of(
                    FindingType.FILE_DIFFERS, object.kind(), Names.unqualified(object.name()), problem);
        }
    }
}
