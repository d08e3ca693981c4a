package io.ngrid.benchmarks.everyday;

import io.ngrid.benchmarks.sustained.node.NodeMain;
import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.ConnectionFactory;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/** Loads the JMS client library of the last release beside that of this build. */
final class ReleasedClient extends URLClassLoader {
    ReleasedClient(Path jar) throws IOException {
        super(new URL[] {jar.toRealPath().toUri().toURL()}, ClassLoader.getPlatformClassLoader());
    }

    ConnectionFactory factory(String address) {
        try {
            return (ConnectionFactory) loadClass(NGridConnectionFactory.class.getName())
                    .getConstructor(String.class, String.class, String.class)
                    .newInstance(address, NodeMain.GUEST, NodeMain.GUEST);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot load the client in " + getURLs()[0], e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        return name.startsWith("io.ngrid.")
                ? super.findClass(name)
                : ReleasedClient.class.getClassLoader().loadClass(name);
    }
}
