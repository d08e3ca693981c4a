package io.ngrid.api;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * An OSGi service that creates codecs for the classes of each bundle that uses a queue or map. Its service property
 * {@code ngrid.codec} is the name by which settings refer to it. A codec that needs no classes from the settings can be
 * registered as a {@link Codec} service with that property instead.
 *
 * <p>While there is no such service, calls wait for it up to their timeout and then throw
 * {@link NotExecutedException}; asynchronous calls fail immediately. Workers and map listeners resume when it returns.
 * Of several services with one name, the one with the highest {@code service.ranking} is used, and none if two share
 * it. A service that replaces another must decode what that one has encoded.
 *
 * @since 1.4
 */
@ConsumerType
public interface CodecFactory {
    /**
     * Creates a codec. NGrid calls this method on the thread that needs the codec, possibly concurrently and more than
     * once for the same classes. The factory must not retain the classes, or their bundle could not be unloaded.
     *
     * @param classes the classes that the settings list, in order, as the using bundle sees them; may be empty
     * @return a codec whose {@link Codec#name} equals the service property {@code ngrid.codec}
     * @throws CodecException if the classes are not supported
     */
    Codec<?> create(List<Class<?>> classes);
}
