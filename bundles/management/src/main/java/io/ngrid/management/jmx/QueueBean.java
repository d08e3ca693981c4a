package io.ngrid.management.jmx;

import io.ngrid.management.QueueMXBean;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import io.ngrid.spi.view.TextOperations;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The MXBean of a queue. Attributes never block; operations wait for the cluster. */
final class QueueBean extends DescribedMBean implements QueueMXBean {
    private final NodeView view;
    private final String name;

    QueueBean(NodeView view, String name) {
        super(QueueMXBean.class);
        this.view = view;
        this.name = name;
    }

    private NodeStatus.QueueView applied() {
        for (NodeStatus.QueueView candidate : view.status().queues()) {
            if (candidate.name().equals(name)) {
                return candidate;
            }
        }
        throw new IllegalStateException("the queue " + name + " no longer exists");
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public String getCodec() {
        return applied().codec();
    }

    @Override
    public long getSize() {
        return applied().size();
    }

    @Override
    public long getCapacity() {
        return applied().capacity();
    }

    @Override
    public String getFullPolicy() {
        return applied().fullPolicy().name();
    }

    @Override
    public long getOffered() {
        return applied().offered();
    }

    @Override
    public long getPolled() {
        return applied().polled();
    }

    @Override
    public long getWaiters() {
        return applied().waiters();
    }

    @Override
    public long getReady() {
        return applied().size();
    }

    @Override
    public long getInFlight() {
        return applied().deliveries().inFlight();
    }

    @Override
    public long getDelayed() {
        return applied().deliveries().delayed();
    }

    @Override
    public long getDeadLetters() {
        return applied().deliveries().dead();
    }

    @Override
    public String getDeadLetterQueue() {
        return applied().deliveries().deadLetters();
    }

    @Override
    public long getAcknowledged() {
        return applied().deliveries().acked();
    }

    @Override
    public long getExpired() {
        return applied().deliveries().expired();
    }

    @Override
    public long getDropped() {
        return applied().deliveries().dropped();
    }

    @Override
    public long getRedelivered() {
        return applied().deliveries().redelivered();
    }

    @Override
    public long getOldestMillis() {
        return applied().deliveries().oldestMillis();
    }

    @Override
    public String getOldestHolder() {
        return applied().deliveries().oldestHolder();
    }

    @Override
    public double getOfferedPerSecond() {
        return applied().offeredPerSecond();
    }

    @Override
    public double getTakenPerSecond() {
        return applied().takenPerSecond();
    }

    @Override
    public boolean offerText(String text) {
        return operation(() -> new TextOperations(view.node()).offer(name, text));
    }

    @Override
    public @Nullable String pollText() {
        return operation(() -> new TextOperations(view.node()).poll(name));
    }

    @Override
    public @Nullable String peekText() {
        return operation(() -> new TextOperations(view.node()).peek(name));
    }

    @Override
    public long redrive(long max) {
        return operation(() -> new TextOperations(view.node()).redrive(name, max));
    }

    @Override
    public List<String> browse(long offset, int max) {
        return operation(() -> new TextOperations(view.node()).browse(name, offset, max));
    }

    @Override
    public void purge() {
        operation(() -> {
            new TextOperations(view.node()).purge(name);
            return true;
        });
    }

    @Override
    public void delete(boolean force) {
        operation(() -> {
            view.node().deleteQueue(name, force);
            return true;
        });
    }
}
