package io.ngrid.benchmarks.everyday;

import io.ngrid.benchmarks.cluster.Peer;
import io.ngrid.benchmarks.sustained.node.NodeMain;
import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.ConnectionFactory;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Loads the JMS client library of the last release beside that of this build. */
final class ReleasedClient extends URLClassLoader {
    ReleasedClient() throws IOException {
        super(new URL[0], ClassLoader.getPlatformClassLoader());
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Peer.RELEASE_FILES.resolve("client"), "*.jar")) {
            for (Path jar : jars) {
                addURL(jar.toUri().toURL());
            }
        }
    }

    ConnectionFactory factory(String address) {
        try {
            return (ConnectionFactory) loadClass(NGridConnectionFactory.class.getName())
                    .getConstructor(String.class, String.class, String.class)
                    .newInstance(address, NodeMain.GUEST, NodeMain.GUEST);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot load the client in " + Peer.RELEASE_FILES, e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        return name.startsWith("io.ngrid.")
                ? super.findClass(name)
                : ReleasedClient.class.getClassLoader().loadClass(name);
    }
}
