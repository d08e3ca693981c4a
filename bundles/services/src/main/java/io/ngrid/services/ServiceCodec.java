package io.ngrid.services;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.ValueUpdate;
import io.ngrid.runtime.CodecUnavailableException;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Delegates to the codec of whichever service is currently selected for a name. Queues, maps, workers and listeners
 * keep this object, so they survive the replacement of the service and do not retain its class loader.
 */
@SuppressWarnings("ReferenceEquality") // a provider is one registration, and its equals would run application code
final class ServiceCodec implements Codec<Object>, CodecRegistry.User {
    private static final long FOREVER = Long.MAX_VALUE / 2;

    private record Bound(CodecRegistry.Provider provider, Codec<Object> codec) {}

    private final CodecRegistry registry;
    private final String name;
    private final List<Class<?>> classes;
    private final List<String> recordedNames;
    private final boolean keys;
    private volatile @Nullable Bound bound;

    /** Kept alive only by the calls that began with it; see {@link #await}. */
    private volatile WeakReference<Codec<Object>> withdrawn = new WeakReference<>(null);

    private ServiceCodec(
            CodecRegistry registry, String name, List<Class<?>> classes, List<String> recordedNames, boolean keys) {
        this.registry = registry;
        this.name = name;
        this.classes = classes;
        this.recordedNames = recordedNames;
        this.keys = keys;
    }

    static ServiceCodec of(
            CodecRegistry registry, String name, List<Class<?>> classes, List<String> recordedNames, boolean keys) {
        ServiceCodec codec = new ServiceCodec(registry, name, classes, recordedNames, keys);
        registry.register(codec);
        return codec;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public ServiceCodec forKeys() {
        return keys ? this : of(registry, name, classes, recordedNames, true);
    }

    /**
     * Waits for the service and returns its codec. A poll keeps the result until it returns, so that it can decode what
     * it removes even if the service goes away in the meantime.
     *
     * @throws NotExecutedException if the deadline passes
     * @throws CodecException if the service cannot create a codec
     */
    Codec<Object> await(long deadlineNanos) throws InterruptedException {
        Bound current = bound;
        return (current != null ? current : bind(registry.await(name, deadlineNanos))).codec();
    }

    private Bound current() {
        Bound current = bound;
        return current != null ? current : bind(registry.selected(name));
    }

    private Bound bind(CodecRegistry.@Nullable Provider provider) {
        if (provider == null) {
            throw new NotExecutedException(registry.problem(name));
        }
        Bound created = new Bound(provider, create(provider));
        synchronized (registry) {
            if (registry.selected(name) == provider) {
                bound = created;
            }
        }
        return created;
    }

    @SuppressWarnings("unchecked") // as with the other codecs of a service, the application asserts the element type
    private Codec<Object> create(CodecRegistry.Provider provider) {
        try {
            Codec<Object> codec =
                    (Codec<Object>) Objects.requireNonNull(provider.factory().create(classes), "it returned null");
            if (!name.equals(codec.name())) {
                throw new IllegalStateException(
                        "its codec is named " + codec.name() + ", which must equal the property ngrid.codec");
            }
            boolean renamed = !recordedNames.equals(
                    classes.stream().map(Class::getTypeName).toList());
            Codec<Object> named = renamed ? codec.forClassNames(recordedNames) : codec;
            return keys ? named.forKeys() : named;
        } catch (Throwable e) { // including checked exceptions, which some JVM languages throw
            throw new CodecException(
                    "codec " + name + " cannot be created by " + provider.source() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void providersChanged() {
        Bound current = bound;
        if (current != null && current.provider() != registry.selected(name)) {
            withdrawn = new WeakReference<>(current.codec());
            bound = null;
        }
    }

    @Override
    public byte[] encode(Object object) {
        return current().codec().encode(object);
    }

    @Override
    public byte[] encode(Object object, int level) {
        return current().codec().encode(object, level);
    }

    @Override
    public boolean preservesPrefixes() {
        return current().codec().preservesPrefixes();
    }

    @Override
    public Object decode(byte[] bytes) {
        return read(bytes, used -> used.codec().decode(bytes));
    }

    /** If the service is replaced while the application's function runs, its successor reads the stored bytes again. */
    @Override
    public ValueUpdate<Object> decodeForUpdate(byte[] bytes) {
        return read(bytes, used -> {
            ValueUpdate<Object> update = used.codec().decodeForUpdate(bytes);
            return ValueUpdate.of(update.value(), (replacement, level) -> {
                Bound now = current();
                return (now.provider() == used.provider() ? update : now.codec().decodeForUpdate(bytes))
                        .encode(replacement, level);
            });
        });
    }

    private <R> R read(byte[] bytes, Function<Bound, R> decoder) {
        Bound used;
        try {
            used = current();
        } catch (NotExecutedException | CodecException e) { // a factory that fails has not seen the bytes
            throw unavailable(String.valueOf(e.getMessage()), bytes);
        }
        try {
            return decoder.apply(used);
        } catch (Throwable e) {
            if (registry.selected(name) != used.provider()) { // it may have failed because its bundle is stopping
                throw unavailable("the service of codec " + name + " was unregistered while it was decoding", bytes);
            }
            throw e;
        }
    }

    private CodecUnavailableException unavailable(String reason, byte[] bytes) {
        return new CodecUnavailableException(reason, () -> recover(bytes));
    }

    private Object recover(byte[] bytes) throws InterruptedException {
        Object element = decodeWithWithdrawn(bytes);
        if (element != null) {
            return element;
        }
        while (true) {
            Bound next = bind(registry.await(name, System.nanoTime() + FOREVER));
            try {
                return next.codec().decode(bytes);
            } catch (RuntimeException | LinkageError e) {
                if (registry.selected(name) == next.provider()) {
                    throw e;
                }
            }
        }
    }

    private @Nullable Object decodeWithWithdrawn(byte[] bytes) {
        Codec<Object> previous = withdrawn.get();
        try {
            return previous == null ? null : previous.decode(bytes);
        } catch (RuntimeException | LinkageError e) {
            return null; // its bundle has stopped, so only the next service can tell whether the bytes are at fault
        }
    }
}
