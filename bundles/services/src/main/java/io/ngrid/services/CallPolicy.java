package io.ngrid.services;

import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.QueueAdmin;
import io.ngrid.runtime.WorkerDelivery;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How a service proxy handles a method: where its timeout comes from, and whether it is retried on the next node after
 * a node closed without executing it. Whether a method is asynchronous or interruptible follows from its signature.
 */
enum CallPolicy {
    /** Returns the name of the queue, topic or map, which requires no node. */
    NAME,
    /** Returns a proxy for a live view of a map, which survives node restarts like the map itself. */
    VIEW,
    /** Registers a consumer with this bundle rather than with the current node. */
    REGISTER_CONSUMER,
    /** Runs the interface's default method on the proxy, so that what it starts survives node restarts. */
    ON_PROXY,
    /** Holds an entry in this bundle rather than in the current node. */
    HOLD,
    /** Fails immediately if there is no node. */
    NO_WAIT,
    /** Retried within {@code operation.timeout}. Any duration parameter is a lease, delay or TTL. */
    RETRY,
    /** Like {@link #RETRY}, and works while the service of a codec is missing. */
    RETRY_WITHOUT_CODEC,
    /** Retried within the timeout in the last parameter: a duration, or a number followed by a time unit. */
    TIMED,
    /** Retried within the timeout in the first duration, which precedes a lease. */
    TIMED_WITH_LEASE,
    /** Never retried, because the call may have been partly executed or may have passed elements to the caller. */
    NO_RETRY,
    /** Like {@link #NO_RETRY}, and works while the service of a codec is missing. */
    NO_RETRY_WITHOUT_CODEC,
    /** Like {@link #NO_RETRY}, and a queue rejects itself as the argument, because the call would never end. */
    TRANSFER;

    private static final Map<Method, CallPolicy> TABLE = new HashMap<>();

    static {
        Class<?> queue = DistributedQueue.class;
        NAME.assign(queue, "name()");
        REGISTER_CONSUMER.assign(queue, "closeOnBundleStop(QueueConsumer,Class)");
        RETRY.assign(queue, """
                put(Object) offer(Object) offer(Object,OperationId) offerAsync(Object)
                offerAll(Collection) offerAll(Collection,OperationId) offerAllAsync(Collection)
                offerDelayed(Object,Duration) offering(Object) offering(Object,Duration)
                remove() take() poll() pollAsync() pollBatch(int) pollBatchAsync(int)
                element() peek() browse(long,int) deadLetters(long,int)""");
        RETRY_WITHOUT_CODEC.assign(queue, "sizeAsLong() remainingCapacity() isStrictlyOrdered() resume(Delivery)");
        TIMED.assign(queue, """
                offer(Object,Duration) offer(Object,long,TimeUnit)
                poll(Duration) poll(long,TimeUnit) pollBatch(int,Duration)""");
        TIMED_WITH_LEASE.assign(queue, "receive(Duration,Duration) receive(int,Duration,Duration)");
        NO_RETRY_WITHOUT_CODEC.assign(queue, "redrive(long)");
        RETRY.assign(
                queue,
                "offer(Object,OfferOptions) offerAsync(Object,OfferOptions) offering(Object,OfferOptions) cancel(long)");
        RETRY.assign(queue, "cancel(JobId) cancelling(JobId)");
        VIEW.assign(queue, "admin()");
        RETRY.assign(
                QueueAdmin.class,
                "list(ElementState,long,int) get(long) delete(long) retry(long) deliverNow(long) move(long,String)");
        RETRY.assign(QueueAdmin.class, "get(JobId) scan() listBlocked(long,int) listScheduled(long,int)");
        RETRY_WITHOUT_CODEC.assign(QueueAdmin.class, "pause() resume() isPaused()");
        TRANSFER.assign(queue, "drainTo(Collection) drainTo(Collection,int)");
        ON_PROXY.assign(queue, "consume(ConsumerSettings,QueueListener)");
        TIMED.assign(queue, "offer(Object,OfferOptions,Duration)");
        TIMED_WITH_LEASE.assign(
                queue, "receiveAsync(int,Duration,Duration) receiveAsync(int,Duration,Duration,CompletionStage)");
        RETRY.assign(queue, """
                offerAll(List,Function) receiveChosenAsync(List,Duration)
                receiveFollowingAsync(Collection,int,Duration)""");
        RETRY_WITHOUT_CODEC.assign(queue, """
                extendAllAsync(Collection,Duration) releaseAllAsync(Collection)
                nackAllAsync(Collection,Duration,String)""");

        Class<?> topic = DistributedTopic.class;
        NAME.assign(topic, "name()");
        RETRY.assign(topic, """
                publish(Object) publish(Object,OfferOptions) publishAsync(Object) publishAsync(Object,OfferOptions)
                publishing(Object,OfferOptions)""");
        RETRY_WITHOUT_CODEC.assign(
                topic, "subscribe(String,HeaderFilter) subscribeTemporarily(HeaderFilter,long) subscriptions()");

        for (Class<?> collection : List.of(queue, Set.class, Collection.class)) {
            RETRY_WITHOUT_CODEC.assign(collection, "size() isEmpty() clear()");
            RETRY.assign(collection, """
                    contains(Object) containsAll(Collection) add(Object) remove(Object)
                    iterator() spliterator() stream() parallelStream()
                    toArray() toArray(Object[]) toArray(IntFunction)""");
            NO_RETRY.assign(
                    collection, "forEach(Consumer) removeIf(Predicate) removeAll(Collection) retainAll(Collection)");
            TRANSFER.assign(collection, "addAll(Collection)");
        }

        Class<?> map = DistributedMap.class;
        NAME.assign(map, "name()");
        VIEW.assign(map, "keySet() values() entrySet()");
        NO_WAIT.assign(map, "getLocal(Object)");
        RETRY_WITHOUT_CODEC.assign(map, "size() sizeAsLong() isEmpty() clear()");
        RETRY.assign(map, """
                putIfAbsent(Object,Object,Expiry) replaceIfVersion(Object,long,Object,Expiry)
                merge(Object,Object,BiFunction,Expiry) putting(Object,Object,Expiry)""");
        RETRY.assign(map, """
                containsKey(Object) containsValue(Object) entriesWithPrefix(Object)
                get(Object) getAsync(Object) getOrDefault(Object,Object) getVersioned(Object)
                put(Object,Object) put(Object,Object,Duration) putAsync(Object,Object)
                putIfAbsent(Object,Object) putIfAbsentAsync(Object,Object)
                remove(Object) remove(Object,Object) removeAsync(Object)
                replace(Object,Object) replace(Object,Object,Object) replaceIfVersion(Object,long,Object)
                compute(Object,BiFunction) computeIfAbsent(Object,Function) computeIfPresent(Object,BiFunction)
                merge(Object,Object,BiFunction) putting(Object,Object) removing(Object) expecting(Object,long)
                addListener(MapListener) addListener(MapListener,long) addListener(MapListener,MapPosition)""");
        HOLD.assign(map, "hold(Object,Object,Duration) hold(Object,Object,Duration,LossPolicy)");
        RETRY.assign(
                map,
                "addAndGet(Object,long) addAndGet(Object,long,Expiry) adding(Object,long) adding(Object,long,Expiry)");
        RETRY.assign(map, "touch(Object,Duration)");
        NO_RETRY.assign(map, "putAll(Map) forEach(BiConsumer) replaceAll(BiFunction)");

        RETRY.assign(Delivery.class, """
                element() headers() orderingKey() priority() timeToLive() attachment()
                sequence() attempt() id() isHeld() acking() withoutContent() reportHolder(String,boolean) jobId() isLastAttempt()
                ack() ackAsync() ackWith(AtomicPart[]) addToAck(AtomicPart[]) reject(String) extend(Duration) extendAsync(Duration)
                nack() nack(Duration) nack(Duration,String) release() release(Duration) releaseAsync()""");
        RETRY.assign(WorkerDelivery.class, "fail(Duration,String,StackTraceText) backOff(Duration)");
    }

    /** Returns the policy of a method. A method added by a later JDK gets {@link #NO_RETRY}, which is always safe. */
    static CallPolicy of(Method method) {
        return TABLE.getOrDefault(method, NO_RETRY);
    }

    static boolean isDefinedFor(Method method) {
        return TABLE.containsKey(method);
    }

    boolean allowsRetry() {
        return this != NO_RETRY && this != NO_RETRY_WITHOUT_CODEC && this != TRANSFER;
    }

    boolean needsCodec() {
        return this != RETRY_WITHOUT_CODEC && this != NO_RETRY_WITHOUT_CODEC;
    }

    boolean hasTimeoutParameter() {
        return this == TIMED || this == TIMED_WITH_LEASE;
    }

    /** Returns the index of the duration or time unit. Requires {@link #hasTimeoutParameter}. */
    int timeoutIndex(Method method) {
        return this == TIMED_WITH_LEASE
                ? List.of(method.getParameterTypes()).indexOf(Duration.class)
                : method.getParameterCount() - 1;
    }

    /** Assigns this policy to the methods with the given signatures, which are separated by whitespace. */
    private void assign(Class<?> type, String signatures) {
        for (String signature : signatures.split("\\s+", -1)) {
            List<Method> methods = Arrays.stream(type.getMethods())
                    .filter(method -> signature.startsWith(method.getName()) && signature.equals(signature(method)))
                    .toList();
            if (methods.isEmpty()) {
                throw new IllegalStateException(type.getName() + " has no method " + signature);
            }
            for (Method method : methods) {
                CallPolicy previous = TABLE.put(method, this);
                if (previous != null && previous != this) {
                    throw new IllegalStateException(method + " has two policies: " + previous + " and " + this);
                }
            }
        }
    }

    private static String signature(Method method) {
        return Arrays.stream(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(",", method.getName() + "(", ")"));
    }
}
