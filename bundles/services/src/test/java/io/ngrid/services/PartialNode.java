package io.ngrid.services;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.Codec;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.Schedule;
import io.ngrid.api.ScheduleRegistration;
import io.ngrid.api.SingletonRegistration;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.api.TopicSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Refuses the operations that a fake node has no use for. */
interface PartialNode extends NGridNode {
    @Override
    default void createQueue(QueueSettings settings) {
        throw new UnsupportedOperationException("createQueue");
    }

    @Override
    default void changeQueue(QueueSettings settings) {
        throw new UnsupportedOperationException("changeQueue");
    }

    @Override
    default void deleteQueue(String name, boolean force) {
        throw new UnsupportedOperationException("deleteQueue");
    }

    @Override
    default void createMap(MapSettings settings) {
        throw new UnsupportedOperationException("createMap");
    }

    @Override
    default void changeMap(MapSettings settings) {
        throw new UnsupportedOperationException("changeMap");
    }

    @Override
    default void deleteMap(String name, boolean force) {
        throw new UnsupportedOperationException("deleteMap");
    }

    @Override
    default <E> DistributedTopic<E> topic(String name, Codec<E> codec) {
        throw new UnsupportedOperationException("topic");
    }

    @Override
    default <E> DistributedTopic<E> topic(TopicSettings settings, Codec<E> codec) {
        throw new UnsupportedOperationException("topic");
    }

    @Override
    default void createTopic(TopicSettings settings) {
        throw new UnsupportedOperationException("createTopic");
    }

    @Override
    default void changeTopic(TopicSettings settings) {
        throw new UnsupportedOperationException("changeTopic");
    }

    @Override
    default void deleteTopic(String name, boolean force) {
        throw new UnsupportedOperationException("deleteTopic");
    }

    @Override
    default Optional<QueueSettings> queueSettings(String name) {
        throw new UnsupportedOperationException("queueSettings");
    }

    @Override
    default void catchUp() {
        throw new UnsupportedOperationException("catchUp");
    }

    @Override
    default int featureLevel() {
        throw new UnsupportedOperationException("featureLevel");
    }

    @Override
    default <E> TemporaryQueue<E> temporaryQueue(Codec<E> codec) {
        throw new UnsupportedOperationException("temporaryQueue");
    }

    @Override
    default <E> TemporaryQueue<E> resumeTemporaryQueue(String name, Codec<E> codec) {
        throw new UnsupportedOperationException("resumeTemporaryQueue");
    }

    @Override
    default AtomicResult atomically(List<? extends AtomicPart> parts) {
        throw new UnsupportedOperationException("atomically");
    }

    @Override
    default CompletableFuture<AtomicResult> atomicallyAsync(List<? extends AtomicPart> parts) {
        throw new UnsupportedOperationException("atomicallyAsync");
    }

    @Override
    default AtomicResult atomically(OperationId id, List<? extends AtomicPart> parts) {
        throw new UnsupportedOperationException("atomically");
    }

    @Override
    default DistributedLock lock(String name, Duration lease) {
        throw new UnsupportedOperationException("lock");
    }

    @Override
    default SingletonRegistration singleton(
            String name, Duration lease, Duration shutdownGrace, ClusterSingleton singleton) {
        throw new UnsupportedOperationException("singleton");
    }

    @Override
    default ScheduleRegistration schedule(Schedule schedule, AtomicPart offer) {
        throw new UnsupportedOperationException("schedule");
    }
}
