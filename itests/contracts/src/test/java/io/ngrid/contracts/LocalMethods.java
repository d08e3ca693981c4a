package io.ngrid.contracts;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The methods that do not need the cluster. A new method is expected to need it, unless it is listed here. */
final class LocalMethods {
    /** They report what their node knows, so their results can be outdated. */
    static final Set<String> READS = union(
            Api.NODE.signatures("""
                    clusterId() state() canServe() reason() leader() epoch() members() featureLevel()
                    queues() topics() maps() queueSettings(String) mapSettings(String)"""), Api.TOPIC.signatures("subscriptions()"), Api.MAP.signatures("getLocal(Object)"));

    /** They start something that waits for the cluster in the background, or do not depend on it. */
    static final Set<String> OTHERS = union(
            Api.NODE.signatures("""
                    id() cluster() addListener(NGridListener) removeListener(NGridListener)
                    queue(String,Codec) queue(QueueSettings,Codec) topic(String,Codec) topic(TopicSettings,Codec)
                    map(String,Codec,Codec) map(MapSettings,Codec,Codec) lock(String) lock(String,Duration) schedule(Schedule,AtomicPart)
                    singleton(String,ClusterSingleton) singleton(String,Duration,ClusterSingleton)
                    singleton(String,Duration,Duration,ClusterSingleton)"""),
            Api.QUEUE.signatures("""
                    name() admin() resume(Delivery) equals(Object) hashCode()
                    consume(ConsumerSettings,QueueListener) closeOnBundleStop(QueueConsumer,Class)"""),
            Api.TOPIC.signatures("name()"),
            Api.MAP.signatures("name()"),
            Api.LOCK.signatures("name()"));

    /** They create parts, whose queue, topic or map is created at the latest when they are used. */
    static final Set<String> PARTS = union(
            Api.QUEUE.signatures("offering(Object) offering(Object,Duration) offering(Object,OfferOptions)"),
            Api.TOPIC.signatures("publishing(Object,OfferOptions)"),
            Api.MAP.signatures("""
                    putting(Object,Object) putting(Object,Object,Expiry) removing(Object) expecting(Object,long)
                    adding(Object,long) adding(Object,long,Expiry)"""));

    /** They need the cluster only if their node does not know the map yet. */
    static final Set<String> ON_KNOWN_OBJECTS = union(Api.MAP.signatures(
            "addListener(MapListener) addListener(MapListener,long) addListener(MapListener,MapPosition)"));

    /** They always throw {@link UnsupportedOperationException}. */
    static final Set<String> UNSUPPORTED = union(
            Api.QUEUE.signatures("remove(Object) removeAll(Collection) retainAll(Collection) removeIf(Predicate)"));

    private LocalMethods() {}

    static boolean contains(String signature) {
        return READS.contains(signature)
                || OTHERS.contains(signature)
                || PARTS.contains(signature)
                || ON_KNOWN_OBJECTS.contains(signature);
    }

    @SafeVarargs
    private static Set<String> union(Stream<String>... lists) {
        return Stream.of(lists).flatMap(list -> list).collect(Collectors.toSet());
    }
}
