package io.ngrid.node.client;

import io.ngrid.api.Codec;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.state.Action;
import io.ngrid.node.state.Answer;
import io.ngrid.node.state.CatalogAction;
import io.ngrid.node.state.Query;
import io.ngrid.node.state.Result;
import io.ngrid.spi.FeatureLevel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes a queue or map before the first operation on it, unless this node has applied it already, and once more for an
 * operation that the cluster answers with "no such name". Operations keep their order: those that come meanwhile wait
 * here. It also learns for which feature level a map's keys are encoded.
 */
final class Creation {
    private static final Logger LOG = LoggerFactory.getLogger(Creation.class);
    private static final int MAX_HELD_BACK = 1_024;
    private static final long MAX_HELD_BACK_BYTES = GridClient.MAX_PENDING_BYTES;

    private final GridClient client;
    private final Action create;
    private final ClassLists classes;
    private final long timeoutNanos;
    private final ArrayDeque<Operation<?, ?>> heldBack = new ArrayDeque<>();
    private long heldBackBytes;
    private boolean proposed;
    private volatile boolean created;
    private volatile long checkedIndex;
    private volatile int answeredLevel = GridClient.UNKNOWN;
    private volatile boolean seenHere;

    /**
     * A creation to come.
     *
     * @param client where it goes
     * @param create the proposal
     * @param timeoutNanos time-out of the proposal
     * @param codecs the codec of a queue, or the key and value codecs of a map
     */
    Creation(GridClient client, Action create, long timeoutNanos, Codec<?>... codecs) {
        this.client = client;
        this.create = create;
        this.classes = new ClassLists(client, create, codecs);
        this.timeoutNanos = timeoutNanos;
    }

    /** The level of a map's keys; {@link GridClient#UNKNOWN} before the first operation has been sent. */
    int keyLevel() {
        int here = create instanceof CatalogAction.CreateMap map
                ? client.keyLevel(map.settings().name())
                : GridClient.UNKNOWN;
        if (here != GridClient.UNKNOWN) {
            seenHere = true;
            return here;
        }
        if (seenHere) { // the node has dropped its provisional cluster [M1]: in another one the map may have other keys
            forget();
        }
        return answeredLevel;
    }

    private synchronized void forget() {
        seenHere = false;
        answeredLevel = GridClient.UNKNOWN;
        created = false;
    }

    /** Whether this node has applied it. */
    boolean isKnownHere() {
        return classes.isRecordedLocally();
    }

    /** Checks the class lists for a read that does not reach the cluster. */
    void checkClassesLocally() {
        classes.checkLocally();
    }

    /** Sends an operation, behind the creation if need be. */
    void send(Operation<?, ?> operation) {
        if (created && (client.changedIndex() > checkedIndex || classes.conflictsLocally())) {
            checkAgain();
        }
        if (created || isCreatedHere()) {
            operation.send(() -> again(operation));
        } else {
            holdBack(operation);
        }
    }

    /** Somebody has deleted a queue or map, or changed its settings: maybe this one. */
    private synchronized void checkAgain() {
        checkedIndex = client.changedIndex();
        created = isKnownHere();
    }

    private synchronized boolean isCreatedHere() {
        if (!proposed && isKnownHere()) {
            created = true;
        }
        return created;
    }

    private void again(Operation<?, ?> operation) {
        synchronized (this) {
            created = false;
        }
        holdBack(operation);
    }

    private void holdBack(Operation<?, ?> operation) {
        boolean propose;
        boolean late;
        boolean full;
        synchronized (this) {
            late = created;
            full = heldBack.size() >= MAX_HELD_BACK || heldBackBytes + operation.bytes() > MAX_HELD_BACK_BYTES;
            propose = !late && !full && !proposed;
            if (!late && !full) {
                heldBack.add(operation);
                heldBackBytes += operation.bytes();
                proposed = true;
            }
        }
        if (late) {
            operation.send(null);
        } else if (full) {
            operation.fail(new OverloadedException("not executed: " + MAX_HELD_BACK + " operations, or "
                    + MAX_HELD_BACK_BYTES + " bytes of them, wait until their queue or map is created"));
        } else if (propose) {
            propose();
        }
    }

    private void propose() {
        withClasses(this::propose);
    }

    private void withClasses(Consumer<Action> next) {
        classes.proposal(timeoutNanos).whenComplete((proposal, error) -> {
            if (error == null) {
                next.accept(proposal);
            } else if (error.getCause() instanceof ConfigurationException refused) {
                fail(() -> new ConfigurationException(String.valueOf(refused.getMessage())));
            } else {
                settled(null, error.getCause());
            }
        });
    }

    private void propose(Action asked) {
        if (create.level() >= FeatureLevel.DELIVERIES) {
            // the level decides what may be sent: a node that does not know it yet does after any read
            Query any = create instanceof CatalogAction.CreateMap map
                    ? new Query.MapSize(map.settings().name())
                    : new Query.QueueSize(
                            ((CatalogAction.CreateQueue) create).settings().name());
            client.read(any, timeoutNanos)
                    .whenComplete((read, error) -> write(asked, supported(asked), done -> refused(asked, done)));
        } else {
            write(asked, asked, done -> refused(asked, done));
        }
    }

    /** Sends a proposal. If it loses a race for the class list, it starts again with the list that won. */
    private void write(Action asked, Action proposal, Consumer<GridClient.Done> otherSettings) {
        client.write(proposal, timeoutNanos).whenComplete((done, error) -> {
            if (error == null
                    && done.result() instanceof Result.Failed failed
                    && failed.reason() == Result.Reason.OTHER_SETTINGS) {
                withClasses(current -> {
                    if (current.equals(asked)) {
                        otherSettings.accept(done);
                    } else {
                        propose(current);
                    }
                });
            } else {
                settled(done, error);
            }
        });
    }

    /** Without what the older nodes of the cluster would refuse. Whoever names it after their upgrade sets it. */
    private Action supported(Action asked) {
        if (client.level() >= FeatureLevel.DELIVERIES) {
            return asked;
        }
        String notSet = "not set as long as not all nodes know these settings; ngrid:upgrade tells which to upgrade";
        if (asked instanceof CatalogAction.CreateMap map) {
            LOG.warn("map={} ttl={}: {}", map.settings().name(), map.settings().ttl(), notSet);
            return new CatalogAction.CreateMap(map.settings().withTtl(null));
        }
        QueueSettings queue = ((CatalogAction.CreateQueue) asked).settings();
        LOG.warn("queue={} {}: {}", queue.name(), queue.deliveries(), notSet);
        return new CatalogAction.CreateQueue(queue.with(DeliverySettings.UNSET));
    }

    private void refused(Action asked, GridClient.Done done) {
        if (asked instanceof CatalogAction.CreateQueue queue) {
            client.read(new Query.QueueInfo(queue.settings().name()), timeoutNanos)
                    .whenComplete((there, unknown) -> adopt(queue.settings(), done, there));
        } else {
            settled(done, null);
        }
    }

    /** The cluster's capacity and full policy count; another codec or other classes are an error. */
    private void adopt(QueueSettings asked, GridClient.Done refusal, GridClient.@Nullable Read read) {
        QueueSettings there = read != null && read.answer() instanceof Answer.Queue queue ? queue.settings() : asked;
        QueueSettings adopted = new QueueSettings(
                asked.name(),
                asked.codec(),
                asked.classes(),
                there.capacity(),
                there.fullPolicy(),
                there.deliveries().orElse(asked.deliveries()));
        if (adopted.equals(asked) || !there.codec().equals(asked.codec())) {
            settled(refusal, null);
            return;
        }
        QueueSettings unsaid = QueueSettings.of(asked.name(), asked.codec());
        boolean otherBounds = asked.capacity() != unsaid.capacity() || asked.fullPolicy() != unsaid.fullPolicy();
        if (otherBounds || !asked.deliveries().orElse(there.deliveries()).equals(there.deliveries())) {
            LOG.warn(
                    "queue={} capacity={} full.policy={} {} asked_for={},{},{}: the cluster's settings count; change them by"
                            + " ngrid:queue-set, or the file or program that differs",
                    asked.name(),
                    there.capacity(),
                    there.fullPolicy(),
                    there.deliveries(),
                    asked.capacity(),
                    asked.fullPolicy(),
                    asked.deliveries());
        }
        write(
                new CatalogAction.CreateQueue(asked),
                new CatalogAction.CreateQueue(adopted),
                done -> settled(done, null));
    }

    private void settled(GridClient.@Nullable Done done, @Nullable Throwable error) {
        if (error != null || done == null) {
            fail(() -> Failures.notCreated(error));
        } else if (done.result() instanceof Result.Failed failed) {
            fail(() -> failed.reason() == Result.Reason.OTHER_SETTINGS
                    ? new ConfigurationException(failed.message())
                    : Failures.exception(failed.reason(), failed.message()));
        } else {
            answeredLevel = done.result() instanceof Result.MapCreated map ? map.keyLevel() : FeatureLevel.FIRST;
            release();
        }
    }

    private void release() {
        while (true) {
            Operation<?, ?> next;
            synchronized (this) {
                next = heldBack.poll();
                if (next == null) {
                    proposed = false;
                    created = true; // only now may others go past
                    return;
                }
                heldBackBytes -= next.bytes();
            }
            next.send(null);
        }
    }

    private void fail(Supplier<RuntimeException> error) {
        List<Operation<?, ?>> failed;
        synchronized (this) {
            failed = new ArrayList<>(heldBack);
            heldBack.clear();
            heldBackBytes = 0;
            proposed = false;
        }
        failed.forEach(operation -> operation.fail(error.get()));
    }
}
