package io.ngrid.services;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import java.util.List;
import org.osgi.framework.Bundle;
import org.osgi.framework.wiring.BundleWiring;

/**
 * A bundle that uses a service, in its current wiring. A refreshed bundle obtains the service again, and with it codecs
 * for its new classes.
 *
 * @param bundle a description of the bundle for messages
 * @param loader the only class loader used for its classes
 */
record ClientBundle(String bundle, ClassLoader loader) {
    static ClientBundle of(Bundle bundle) {
        return new ClientBundle(
                bundle.getSymbolicName() + " [" + bundle.getBundleId() + "]",
                bundle.adapt(BundleWiring.class).getClassLoader());
    }

    /**
     * Creates the codec that the settings name.
     *
     * @throws CodecException if the codec is unknown or a class is not visible to the bundle
     */
    Codec<?> codec(String name, List<String> classes) {
        return switch (name) {
            case "bytes" -> Codecs.bytes();
            case "string" -> Codecs.string();
            case "kryo" ->
                Codecs.kryo(loader, classes.stream().map(this::resolve).toArray(Class<?>[]::new));
            default ->
                throw new CodecException("codec " + name
                        + " is a custom codec that is available only to the application that defines it; a service supports "
                        + SettingsFile.CODEC.allowed());
        };
    }

    private Class<?> resolve(String entry) {
        String name = ClassEntry.of(entry).local();
        try {
            return ClassEntry.of(entry).load(loader);
        } catch (ClassNotFoundException | LinkageError e) {
            throw new CodecException(
                    "class " + name + ", named in the settings, is not visible to bundle " + bundle
                            + ": add it to the bundle, import its package, or correct the name; if it was renamed or"
                            + " moved, declare that in the file: "
                            + ClassEntry.of(entry).stored() + " = <new name>",
                    e);
        }
    }
}
