package io.ngrid.node.client;

import io.ngrid.api.Codec;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.OverloadedException;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Result;
import io.ngrid.spi.callback.OutOfMemory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates a queue or map lazily: before the first operation on it, unless this node has already applied it, and again
 * if the cluster answers an operation with "unknown name". Operations that arrive meanwhile wait in the
 * {@link CallOrder}, as they do for this node's pending declarations of it [Q57]. Also learns the feature level at which the keys of a map are encoded.
 */
final class LazyCreation {
    private record Conflict(Action proposal, WriteResult response) {}

    private final GridClient client;
    private final List<String> names;
    private final Action create;
    final ClassListResolver classes;
    private final long timeoutNanos;

    /** The creation that is in progress. Guarded by this. */
    private @Nullable Prerequisite attempt;

    private volatile boolean created;
    private volatile long checkedIndex;
    private volatile int reportedKeyLevel = GridClient.UNKNOWN;
    private volatile boolean seenLocally;

    /** Takes the codec of a queue, or the key and value codecs of a map. */
    LazyCreation(GridClient client, Action create, long timeoutNanos, Codec<?>... codecs) {
        this.client = client;
        this.create = create;
        this.classes = new ClassListResolver(client, create, codecs);
        this.names = List.of(classes.lookup.name());
        this.timeoutNanos = timeoutNanos;
        client.selectors().check(create);
        client.selectors().opened(classes.lookup.name());
    }

    /** The feature level of a map's keys, or {@link GridClient#UNKNOWN} before the first operation has been sent. */
    int keyLevel() {
        int localLevel = create instanceof CatalogAction.CreateMap map
                ? client.keyLevel(map.settings().name())
                : GridClient.UNKNOWN;
        if (localLevel != GridClient.UNKNOWN) {
            seenLocally = true;
            return localLevel;
        }
        // the node has dropped its provisional cluster [M1]; in another cluster the keys may have another level
        if (seenLocally) {
            reset();
        }
        return reportedKeyLevel;
    }

    private synchronized void reset() {
        seenLocally = false;
        reportedKeyLevel = GridClient.UNKNOWN;
        created = false;
    }

    /** Sends an operation, after the creation if one is needed, and after its other prerequisites. */
    void send(Operation<?, ?> operation, List<Prerequisite> others) {
        List<Prerequisite> creation = prepare();
        client.order()
                .send(
                        client,
                        operation,
                        names,
                        Prerequisite.both(creation, others),
                        creation.isEmpty() ? () -> recreate(operation) : null);
    }

    /** Starts the creation if one is needed, and returns it. */
    List<Prerequisite> prepare() {
        if (created && (client.changedIndex() > checkedIndex || classes.conflictsLocally())) {
            revalidate();
        }
        return created || isCreatedLocally() ? List.of() : create();
    }

    /** Runs after any queue or map was deleted or had its settings changed, because that object may be this one. */
    private synchronized void revalidate() {
        checkedIndex = client.changedIndex();
        created = classes.isRecordedLocally();
    }

    private synchronized boolean isCreatedLocally() {
        if (attempt == null && isCompleteLocally()) {
            warnOfOtherSettings();
            created = true;
        }
        return created;
    }

    /** Whether the first operation has nothing to wait for. */
    boolean isCompleteLocally() {
        return classes.isRecordedLocally() && !client.declarations().isPending(classes.lookup);
    }

    private void recreate(Operation<?, ?> operation) {
        synchronized (this) {
            created = false;
        }
        client.order().send(client, operation, names, create(), null);
    }

    private List<Prerequisite> create() {
        List<Prerequisite> result;
        synchronized (this) {
            if (created || attempt != null) {
                return attempt == null ? List.of() : List.of(attempt);
            }
            // This is the last allocation, so that a failure changes nothing [D5].
            result = List.of(new Prerequisite(client.order()));
            attempt = result.getFirst();
        }
        try {
            whenFollowed(() -> {
                if (client.remote() != null && classes.isRecordedLocally()) {
                    declare();
                } else {
                    withClasses(requested -> propose(requested, null));
                }
            });
        } catch (Error e) {
            abort(e);
        }
        return result;
    }

    /** Fails the waiting operations if the callback throws an error. The future would swallow it, and all operations would wait forever [D5]. */
    private <T> void whenComplete(CompletableFuture<T> call, BiConsumer<T, @Nullable Throwable> callback) {
        var _ = call.whenComplete((result, error) -> {
            try {
                callback.accept(result, error);
            } catch (Error e) {
                abort(e);
            }
        });
    }

    private void abort(Error cause) {
        while (true) {
            try {
                end(() -> Failures.notCreated(
                        OutOfMemory.caused(cause)
                                ? new OverloadedException("the JVM is out of memory", cause)
                                : cause));
                return;
            } catch (Error e) {
                OutOfMemory.backOff(e);
            }
        }
    }

    /** A client knows an object only after it has asked for its view [K6]. */
    private void whenFollowed(Runnable next) {
        if (client.remote() == null) {
            next.run();
            return;
        }
        whenComplete(classes.lookup.current(timeoutNanos), (_, error) -> {
            if (error == null) {
                next.run();
            } else {
                onResult(null, error);
            }
        });
    }

    /** A client declares nothing, because its instances come and go [K8]. */
    private void warnOfOtherSettings() {
        DeclaredObject own = create instanceof CatalogAction.CreateMap map
                ? new DeclaredObject.OfMap(map.settings())
                : new DeclaredObject.OfQueue(((CatalogAction.CreateQueue) create).settings());
        own.warnOfDifferences(client);
    }

    private void withClasses(Consumer<Action> next) {
        whenComplete(classes.proposal(timeoutNanos), (proposal, error) -> {
            if (error == null) {
                next.accept(proposal);
            } else {
                onResult(null, error.getCause());
            }
        });
    }

    /**
     * Creates the object with all requested settings, or else opens it with only the codecs and classes.
     *
     * @param last the previous attempt, if it has lost a race or met other settings
     */
    private void propose(Action requested, @Nullable Conflict last) {
        if (last == null && !Opening.hasOptionalValues(create) && classes.lookup.localSettings() == null) {
            write(requested);
            return;
        }
        whenComplete(client.read(classes.lookup.settingsQuery(), timeoutNanos), (read, error) -> {
            if (error != null) {
                onResult(null, error);
                return;
            }
            Action proposal = read.isUnknownName()
                    ? SupportedSettings.of(client, requested)
                    : Opening.of(requested, read.answer() instanceof Answer.Queue queue ? queue.settings() : null);
            if (last != null && proposal.equals(last.proposal())) {
                onResult(last.response(), null);
            } else if (!read.isUnknownName() && classes.isRecordedLocally()) {
                declare();
            } else {
                write(proposal);
            }
        });
    }

    private void write(Action proposal) {
        whenComplete(client.write(proposal, timeoutNanos), (response, error) -> {
            if (error == null
                    && response.result() instanceof Result.Failed failed
                    && failed.reason() == Result.Reason.OTHER_SETTINGS) {
                withClasses(current -> propose(current, new Conflict(proposal, response)));
            } else {
                onResult(response, error);
            }
        });
    }

    private void declare() {
        warnOfOtherSettings();
        whenComplete(client.declarations().send(classes.lookup), (sent, error) -> {
            if (error == null) {
                end(null);
            } else {
                onResult(null, error instanceof CompletionException ? error.getCause() : error);
            }
        });
    }

    private void onResult(@Nullable WriteResult response, @Nullable Throwable error) {
        if (error instanceof ConfigurationException) {
            end(() -> new ConfigurationException(String.valueOf(error.getMessage())));
        } else if (error != null || response == null) {
            end(() -> Failures.notCreated(error));
        } else if (response.result() instanceof Result.Failed failed) {
            end(() -> Failures.creationRejected(create, failed));
        } else {
            reportedKeyLevel = response.result() instanceof Result.MapCreated map ? map.keyLevel() : 0;
            client.selectors().executed(create);
            whenFollowed(this::declare);
        }
    }

    /** Takes null for a success. */
    private void end(@Nullable Supplier<RuntimeException> error) {
        Prerequisite ended;
        synchronized (this) {
            ended = attempt;
            attempt = null;
            created = error == null;
        }
        if (ended != null) {
            ended.complete(error);
        }
    }
}
