package io.ngrid.management.installer;

import java.lang.reflect.InvocationTargetException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/**
 * Checks the codecs. NGrid's own must encode and decode a sample, because they load most of their classes at the first use. Those of
 * applications need only be registered, because their types are unknown. It uses reflection, because the installer imports nothing from NGrid.
 */
record CodecHealth(BundleContext context) {
    private static final String API = "io.ngrid.api";
    private static final String NAME = "ngrid.codec";
    private static final String SERVICES =
            "(&(" + NAME + "=*)(|(objectClass=" + API + ".Codec)(objectClass=" + API + ".CodecFactory)))";

    record Key(String name, long number) {}

    record Sample(String text, BigDecimal amount, Instant time, List<String> items, Map<String, Integer> counts) {}

    private interface Factory {
        Object codecFor(Class<?> type) throws ReflectiveOperationException;
    }

    /** The problem of each available codec, by its name; empty if it works. */
    Map<String, Optional<Problem>> check() throws InvalidSyntaxException {
        Map<String, Optional<Problem>> codecs = new TreeMap<>();
        for (Bundle bundle : new Bundles(context).ours()) {
            if (API.equals(bundle.getSymbolicName())) {
                codecs.put(
                        "kryo",
                        tryOut(
                                "kryo",
                                bundle,
                                type -> bundle.loadClass(API + ".Codecs")
                                        .getMethod("kryo", ClassLoader.class, Class[].class)
                                        .invoke(null, type.getClassLoader(), new Class<?>[] {type})));
            }
        }
        for (ServiceReference<?> service : Objects.requireNonNullElse(
                context.getAllServiceReferences(null, SERVICES), new ServiceReference<?>[0])) {
            String name = String.valueOf(service.getProperty(NAME));
            Bundle bundle = service.getBundle();
            if (bundle != null && Bundles.isOurs(bundle)) {
                codecs.put(name, tryOut(name, bundle, service));
            } else {
                codecs.putIfAbsent(name, Optional.empty());
            }
        }
        return codecs;
    }

    private Optional<Problem> tryOut(String name, Bundle bundle, ServiceReference<?> service) {
        Object factory = context.getService(service);
        if (factory == null) {
            return Optional.of(Problem.error("the service of the codec " + name + " cannot be activated"));
        }
        try {
            return tryOut(
                    name,
                    bundle,
                    type -> bundle.loadClass(API + ".CodecFactory")
                            .getMethod("create", List.class)
                            .invoke(factory, List.of(type)));
        } finally {
            context.ungetService(service);
        }
    }

    private static Optional<Problem> tryOut(String name, Bundle bundle, Factory factory) {
        try {
            Class<?> type = bundle.loadClass(API + ".Codec");
            roundTrip(
                    type,
                    factory.codecFor(Sample.class),
                    new Sample(
                            "a",
                            BigDecimal.TEN,
                            Instant.EPOCH,
                            new ArrayList<>(List.of("b")),
                            new HashMap<>(Map.of("c", 1))));
            roundTrip(type, type.getMethod("forKeys").invoke(factory.codecFor(Key.class)), new Key("a", 1));
            return Optional.empty();
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            return Optional.of(Problem.error(
                    "the codec " + name + " fails: " + (e instanceof InvocationTargetException ? e.getCause() : e)));
        }
    }

    private static void roundTrip(Class<?> type, Object codec, Object value) throws ReflectiveOperationException {
        Object bytes = type.getMethod("encode", Object.class).invoke(codec, value);
        Object decoded = type.getMethod("decode", byte[].class).invoke(codec, bytes);
        if (!value.equals(decoded)) {
            throw new IllegalStateException("it decodes " + value + " as " + decoded);
        }
    }
}
