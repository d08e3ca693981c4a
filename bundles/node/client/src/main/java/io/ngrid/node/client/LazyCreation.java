package io.ngrid.node.client;

import io.ngrid.api.Codec;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Names;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.Result;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsTable;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a queue or map lazily: before the first operation on it, unless this node has already applied it, and again
 * if the cluster answers an operation with "unknown name". Operations that arrive meanwhile wait in the
 * {@link CallOrder}. Also learns the feature level at which the keys of a map are encoded.
 */
final class LazyCreation {
    private static final Logger LOG = LoggerFactory.getLogger(LazyCreation.class);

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

    /** Sends an operation, after the creation if one is needed. */
    void send(Operation<?, ?> operation) {
        List<Prerequisite> creation = prepare();
        client.order().send(client, operation, names, creation, creation.isEmpty() ? () -> recreate(operation) : null);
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
        if (attempt == null && classes.isRecordedLocally()) {
            created = true;
        }
        return created;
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
            attempt = result.get(0);
        }
        try {
            withClasses(this::propose);
        } catch (Error e) {
            abort(e);
        }
        return result;
    }

    /** Fails the waiting operations if the callback throws an error. The future would swallow it, and all operations would wait forever [D5]. */
    private <T> void whenComplete(CompletableFuture<T> call, BiConsumer<T, @Nullable Throwable> callback) {
        var unused = call.whenComplete((result, error) -> {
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

    private void withClasses(Consumer<Action> next) {
        whenComplete(classes.proposal(timeoutNanos), (proposal, error) -> {
            if (error == null) {
                next.accept(proposal);
            } else {
                onResult(null, error.getCause());
            }
        });
    }

    private void propose(Action requested) {
        Consumer<WriteResult> onConflict = response -> onSettingsConflict(requested, response);
        if (create.level() >= FeatureLevel.DELIVERIES) {
            // The feature level determines what may be sent. Any read makes this node learn it.
            whenComplete(client.read(classes.lookup.sizeQuery(), timeoutNanos), (read, error) -> {
                if (error == null) {
                    write(requested, withoutUnsupportedSettings(requested), onConflict);
                } else {
                    onResult(null, error);
                }
            });
        } else {
            write(requested, requested, onConflict);
        }
    }

    /** Sends a proposal. If it loses a race for the class list, it starts again with the list that won. */
    private void write(Action requested, Action proposal, Consumer<WriteResult> onConflict) {
        whenComplete(client.write(proposal, timeoutNanos), (response, error) -> {
            if (error == null
                    && response.result() instanceof Result.Failed failed
                    && failed.reason() == Result.Reason.OTHER_SETTINGS) {
                withClasses(current -> {
                    if (current.equals(requested)) {
                        onConflict.accept(response);
                    } else {
                        propose(current);
                    }
                });
            } else {
                onResult(response, error);
            }
        });
    }

    /** Strips the settings that older nodes would reject. A handle that names them after the upgrade sets them. */
    private Action withoutUnsupportedSettings(Action requested) {
        int level = client.level();
        if (level >= requested.level()) {
            return requested;
        }
        return requested instanceof CatalogAction.CreateMap map
                ? new CatalogAction.CreateMap(supported(Settings.MAP, map.settings(), level))
                : new CatalogAction.CreateQueue(
                        supported(Settings.QUEUE, ((CatalogAction.CreateQueue) requested).settings(), level));
    }

    private static <S> S supported(SettingsTable<S> table, S requested, int level) {
        S supported = requested;
        StringJoiner ignored = new StringJoiner(" ");
        for (Setting<S, ?> setting : table.optional()) {
            if (setting.level() > level && setting.get(requested) != null) {
                ignored.add(setting.key() + "=" + setting.text(requested));
                supported = setting.with(supported, null);
            }
        }
        LOG.warn(
                "{}={} {}: ignored until all nodes support these settings; ngrid:level-raise lists the nodes to upgrade",
                table.kind(),
                table.name(requested),
                ignored);
        return supported;
    }

    private void onSettingsConflict(Action requested, WriteResult response) {
        if (requested instanceof CatalogAction.CreateQueue queue) {
            whenComplete(
                    client.read(new Query.QueueInfo(queue.settings().name()), timeoutNanos),
                    (existing, unknown) -> adopt(queue.settings(), response, existing));
        } else {
            onResult(response, null);
        }
    }

    /** The cluster's capacity and full policy take precedence. A different codec or class list is an error. */
    private void adopt(QueueSettings requested, WriteResult conflict, GridClient.@Nullable ReadResult read) {
        QueueSettings existing =
                read != null && read.answer() instanceof Answer.Queue queue ? queue.settings() : requested;
        QueueSettings adopted = new QueueSettings(
                requested.name(),
                requested.codec(),
                requested.classes(),
                existing.capacity(),
                existing.fullPolicy(),
                existing.deliveries().orElse(requested.deliveries()));
        if (adopted.equals(requested) || !existing.codec().equals(requested.codec())) {
            onResult(conflict, null);
            return;
        }
        QueueSettings defaults = QueueSettings.of(requested.name(), requested.codec());
        boolean otherBounds =
                requested.capacity() != defaults.capacity() || requested.fullPolicy() != defaults.fullPolicy();
        if (otherBounds || !requested.deliveries().orElse(existing.deliveries()).equals(existing.deliveries())) {
            String kind = Names.isTopic(requested.name()) ? "topic" : "queue";
            LOG.warn(
                    "{}={} {}: the cluster's settings take precedence; change them with ngrid:{}-set, or correct the file or"
                            + " program that differs",
                    kind,
                    Names.isTopic(requested.name()) ? Names.unqualified(requested.name()) : requested.name(),
                    Printable.message(differences(existing, requested)),
                    kind);
        }
        write(
                new CatalogAction.CreateQueue(requested),
                new CatalogAction.CreateQueue(adopted),
                response -> onResult(response, null));
    }

    private static String differences(QueueSettings existing, QueueSettings requested) {
        StringJoiner text = new StringJoiner(" ");
        for (Setting<QueueSettings, ?> setting : Settings.QUEUE.all()) {
            Object wanted = setting.get(requested);
            Object found = setting.get(existing);
            if (wanted != null && found != null && !(wanted instanceof List) && !wanted.equals(found)) {
                text.add(setting.key() + "=" + setting.text(existing) + " asked_for=" + setting.text(requested));
            }
        }
        return text.toString();
    }

    private void onResult(@Nullable WriteResult response, @Nullable Throwable error) {
        if (error instanceof ConfigurationException) {
            end(() -> new ConfigurationException(String.valueOf(error.getMessage())));
        } else if (error != null || response == null) {
            end(() -> Failures.notCreated(error));
        } else if (response.result() instanceof Result.Failed failed) {
            end(() -> Failures.creationRejected(create, failed));
        } else {
            reportedKeyLevel = response.result() instanceof Result.MapCreated map ? map.keyLevel() : FeatureLevel.FIRST;
            client.selectors().executed(create);
            end(null);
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
