package io.ngrid.contracts;

import io.ngrid.api.Codec;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.services.InjectedServices;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.time.Duration;

/** A node of a real cluster, and the services that outlive its restarts. */
final class Container implements AutoCloseable {
    private final InjectedServices services = new InjectedServices();
    private final ClientSubject client = new ClientSubject(this);
    private final TestCluster cluster;
    private final int number;

    Container(TestCluster cluster, int number) {
        this.cluster = cluster;
        this.number = number;
        services.bind(plain(), Timeouts.HANG);
    }

    NGridNode plain() {
        return cluster.node(number);
    }

    void stop() {
        services.unbind(plain());
        cluster.stop(number);
    }

    void restart(Duration operationTimeout) {
        stop();
        services.bind(cluster.start(number, config -> config.operationTimeout(operationTimeout)), operationTimeout);
    }

    Subject subject(Handle handle) {
        return switch (handle) {
            case PLAIN -> new Plain();
            case BUNDLE -> new OfBundle();
            case SERVICE -> new Injected();
            case CLIENT -> client;
            case TEST_NODE -> throw new IllegalArgumentException("a test node is not part of a cluster");
        };
    }

    @Override
    public void close() {
        client.close();
        stop();
        services.close();
    }

    private class Plain implements Subject {
        @Override
        public NGridNode node() {
            return plain();
        }

        @Override
        public void restart() {
            Container.this.restart(Timeouts.HANG);
        }
    }

    private class OfBundle extends Plain {
        @Override
        public NGridNode node() {
            return ((ListenerHost) plain()).withLocksOf("shop [7]");
        }
    }

    private final class Injected extends OfBundle {
        @Override
        public <E> DistributedQueue<E> queue(QueueSettings settings, Codec<E> codec) {
            return services.queue(settings);
        }

        @Override
        public DistributedTopic<String> topic(String name) {
            return services.topic(TopicSettings.of(name, "string"));
        }

        @Override
        public <V> DistributedMap<String, V> map(String name, Codec<V> values) {
            return services.map(MapSettings.of(name, "string", values.name()));
        }
    }
}
