package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridListener;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeState;
import io.ngrid.spi.FeatureLevel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The state, listeners and shutdown of a node. */
class NodeTest extends Contract {
    @Case(node = "id() cluster() clusterId() state() canServe() reason() leader() epoch() members() featureLevel()")
    void gettersAgreeWithThoseOfAPeer() {
        await().untilAsserted(() -> {
            assertThat(node.canServe()).isTrue();
            assertThat(node.reason()).isEmpty();
            assertThat(node.leader()).isPresent().isEqualTo(peer.leader());
            assertThat(node.state())
                    .isEqualTo(node.leader().equals(Optional.of(node.id())) ? NodeState.LEADER : NodeState.FOLLOWER);
            assertThat(node.epoch()).isPositive().isEqualTo(peer.epoch());
        });
        assertThat(node.cluster()).isNotEmpty().isEqualTo(peer.cluster());
        assertThat(node.clusterId()).isPresent().isEqualTo(peer.clusterId());
        assertThat(node.members())
                .isSorted()
                .contains(node.id(), peer.id())
                .hasSize(handle == Handle.TEST_NODE ? 1 : 3);
        assertThat(node.featureLevel()).isEqualTo(FeatureLevel.LATEST);
    }

    @Case(node = "catchUp()", map = "getLocal(Object)")
    void catchUpMakesTheWritesOfAPeerLocal() {
        assertThat(map.getLocal("k")).isNull();
        DistributedMap<String, String> remote = peer.map(name, Codecs.string(), Codecs.string());
        for (String value : List.of("a", "b", "c")) {
            remote.put("k", value);
            node.catchUp();
            assertThat(map.getLocal("k")).isEqualTo(value);
        }
    }

    @Case(node = "addListener(NGridListener) removeListener(NGridListener)")
    void listenerIsNotifiedImmediatelyAndOfChangesUntilItIsRemoved() {
        Set<Integer> removedSaw = ConcurrentHashMap.newKeySet();
        Set<Integer> keptSaw = ConcurrentHashMap.newKeySet();
        NGridListener removed = changed -> removedSaw.add(changed.maps().size());
        NGridListener kept = changed -> keptSaw.add(changed.maps().size());
        node.addListener(removed);
        node.addListener(kept);
        await().until(() -> removedSaw.contains(0) && keptSaw.contains(0));

        node.removeListener(removed);
        map.put("k", "v");

        await().until(() -> keptSaw.contains(1));
        node.removeListener(kept);
        assertThat(removedSaw).containsExactly(0);
    }

    @Case(
            node = "close()",
            queue = "closeOnBundleStop(QueueConsumer,Class)",
            heldLock = "onLost(Runnable)",
            closesNode = true)
    void closeEndsWorkersSingletonsLocksAndCalls() throws Exception {
        CompletableFuture<Boolean> drained = new CompletableFuture<>();
        DistributedQueue<String> own = node.queue(name, Codecs.string());
        own.closeOnBundleStop(() -> drained.complete(own.offer("last")), NodeTest.class);
        RecordingSingleton singleton = new RecordingSingleton();
        node.singleton(name, HOUR, HOUR, singleton);
        singleton.started.join();
        HeldLock held = node.lock(name + "-lock", HOUR).acquire();
        CompletableFuture<Boolean> heldWhenLost = new CompletableFuture<>();
        held.onLost(() -> {
            heldWhenLost.complete(held.isHeld());
            held.close();
        });

        node.close();
        node.close();

        assertThat(drained).isCompletedWithValue(true);
        assertThat(singleton.heldAtStop).isCompletedWithValue(true);
        assertThat(heldWhenLost.join()).isFalse();
        assertThat(node.state()).isEqualTo(NodeState.CLOSED);
        assertThat(node.canServe()).isFalse();
        assertAllThrow(
                NodeClosedException.class,
                node::catchUp,
                own::size,
                () -> own.add("late"),
                () -> node.lock(name).acquire(),
                () -> node.singleton(name, singleton));
    }
}
