package io.ngrid.services;

import io.ngrid.api.Codec;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridListener;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueSettings;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A node whose queues and maps return scripted responses. */
final class FakeNode implements PartialNode {
    /** Produces the response to a call. */
    @FunctionalInterface
    interface Answers {
        Object answer(String method, Object[] args) throws Throwable;
    }

    final List<QueueSettings> queues = new ArrayList<>();
    final List<String> calls = new ArrayList<>();
    final AtomicInteger listings = new AtomicInteger();
    private final Answers answers;

    FakeNode(Answers answers) {
        this.answers = answers;
    }

    private Object object(Class<?> type) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            synchronized (calls) {
                calls.add(method.getName() + (args == null ? "" : "(" + args[0] + ")"));
            }
            return answers.answer(method.getName(), args);
        });
    }

    /** Returns a target that forwards calls to whichever fake node it is given. */
    static CallTarget target(Class<?> type) {
        return new CallTarget() {
            @Override
            public Object resolve(NGridNode node) {
                return ((FakeNode) node).object(type);
            }

            @Override
            public String name() {
                return "orders";
            }

            @Override
            public boolean refreshFrom(NGridNode node) {
                return false;
            }
        };
    }

    @Override
    public NodeId id() {
        return new NodeId("node-1");
    }

    @Override
    public String cluster() {
        return "ngrid";
    }

    @Override
    public NodeState state() {
        return NodeState.LEADER;
    }

    @Override
    public String reason() {
        return "";
    }

    @Override
    public Optional<NodeId> leader() {
        return Optional.of(id());
    }

    @Override
    public long epoch() {
        return 1;
    }

    @Override
    public List<NodeId> members() {
        return List.of(id());
    }

    @Override
    public List<QueueSettings> queues() {
        listings.incrementAndGet();
        return queues;
    }

    @Override
    public Optional<QueueSettings> queueSettings(String name) {
        return queues.stream().filter(queue -> queue.name().equals(name)).findAny();
    }

    @Override
    public List<MapSettings> maps() {
        return List.of();
    }

    @Override
    @SuppressWarnings("unchecked")
    public <E> DistributedQueue<E> queue(String name, Codec<E> codec) {
        return (DistributedQueue<E>) object(DistributedQueue.class);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <E> DistributedQueue<E> queue(QueueSettings settings, Codec<E> codec) {
        return (DistributedQueue<E>) object(DistributedQueue.class);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <K, V> DistributedMap<K, V> map(String name, Codec<K> keys, Codec<V> values) {
        return (DistributedMap<K, V>) object(DistributedMap.class);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <K, V> DistributedMap<K, V> map(MapSettings settings, Codec<K> keys, Codec<V> values) {
        return (DistributedMap<K, V>) object(DistributedMap.class);
    }

    @Override
    public void addListener(NGridListener listener) {}

    @Override
    public void removeListener(NGridListener listener) {}

    @Override
    public void close() {}
}
