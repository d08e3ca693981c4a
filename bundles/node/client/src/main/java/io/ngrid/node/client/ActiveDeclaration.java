package io.ngrid.node.client;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Names;
import io.ngrid.api.Printable;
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
     * @param refused the action, if the cluster has refused it
     */
    private record Response(
            @Nullable Object cluster,
            int level,
            long index,
            @Nullable Action refused,
            String reason) {}

    final DeclaredObject object;
    final Declaration declaration;
    private final String source;
    private final GridClient client;
    private final RecordedSettings.Lookup lookup;
    private final Audit.Sink audit;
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
            long timeoutNanos) {
        this.object = object;
        this.declaration = declaration;
        this.source = source;
        this.client = client;
        this.lookup = new RecordedSettings.Lookup(client, object instanceof DeclaredObject.OfMap, object.name());
        this.audit = audit;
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
        if (level >= FeatureLevel.DECLARATIONS) {
            return write(object.declaring(declaration), new Response(cluster, level, 0, null, ""));
        }
        return client.read(lookup.settingsQuery(), timeoutNanos).thenCompose(read -> {
            if (read.isUnknownName()) {
                return CompletableFuture.completedFuture(false);
            }
            Action adding = object.adding(read.answer(), client.state());
            Response accepted = new Response(cluster, level, read.index(), null, "");
            if (adding != null) {
                return write(SupportedSettings.of(client, adding), accepted);
            }
            response = accepted;
            return CompletableFuture.completedFuture(true);
        });
    }

    private CompletableFuture<Boolean> write(Action action, Response accepted) {
        try {
            client.selectors().check(action);
        } catch (ConfigurationException e) {
            refuse(action, accepted, String.valueOf(e.getMessage()));
            return CompletableFuture.completedFuture(false);
        }
        return client.write(action, timeoutNanos).thenApply(written -> {
            if (written.result() instanceof Result.Failed failed) {
                if (failed.reason() != Result.Reason.UNKNOWN_NAME) { // otherwise it waits for its object
                    refuse(action, accepted, failed.message());
                }
                return false;
            }
            client.selectors().executed(action);
            long index = accepted.index();
            if (written.result() instanceof Result.Declared declared) {
                index = declared.index();
                if (!declared.changes().isEmpty()) {
                    audit(true, "changed " + declared.changes());
                }
            }
            response = new Response(accepted.cluster(), accepted.level(), index, null, "");
            return true;
        });
    }

    private void refuse(Action action, Response attempt, String reason) {
        response = new Response(attempt.cluster(), attempt.level(), 0, action, reason);
        if (client.warnings().isNew(source + object + declaration)) {
            audit(false, reason);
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
        if (created == 0 || last == null || state.appliedIndex() < last.index()) {
            report(null);
        } else {
            SettingsDiff differences = object.differences(declaration.keys(), state);
            if (last.refused() != null) {
                report(source + " is refused and will be retried: " + last.reason());
            } else {
                report(differences.isEmpty() ? null : source + " differs from the cluster's settings: " + differences);
            }
        }
        boolean isDue = created > 0 && (last == null || isOutdated(last, created, state));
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

    private boolean isOutdated(Response last, long created, GridState state) {
        if (!Objects.equals(last.cluster(), clusterOf(state)) || last.level() < state.level()) {
            return true;
        }
        Action refused = last.refused();
        // The local replica shows when a retry can succeed, so a lasting refusal writes nothing to the log.
        return refused == null
                ? last.index() > 0 && created > last.index()
                : !(new DryRun(state).execute(refused) instanceof Result.Failed);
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
