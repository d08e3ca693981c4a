package io.ngrid.jms;

import io.ngrid.jms.provider.SingleUseFactory;
import io.ngrid.runtime.BundleWrites;
import jakarta.jms.JMSException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsConnectionExtensions;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.util.FactoryFinder;
import org.jspecify.annotations.Nullable;

/** Opens the connections of one bundle to the {@link LocalServer}. */
final class Connector {
    static {
        // Qpid JMS prefers the context class loader for its own classes, where an application may have another copy.
        FactoryFinder.ObjectFactory standard = FactoryFinder.getObjectFactory();
        FactoryFinder.setObjectFactory(path -> {
            Thread thread = Thread.currentThread();
            ClassLoader context = thread.getContextClassLoader();
            thread.setContextClassLoader(Connector.class.getClassLoader());
            try {
                return standard.create(path);
            } finally {
                thread.setContextClassLoader(context);
            }
        });
    }

    private final LocalServer server;
    private final JmsSettings settings;
    private final String bundleName;
    private final BundleWrites writes;
    private final @Nullable ClassLoader application;

    /** Without a loader of the application, connections use the context class loader of their callers. */
    Connector(
            LocalServer server,
            JmsSettings settings,
            String bundleName,
            @Nullable ClassLoader application,
            BundleWrites writes) {
        this.writes = writes;
        this.server = server;
        this.settings = settings;
        this.bundleName = bundleName;
        this.application = application;
    }

    /** Whether the login of an idle connection is still valid. It blocks. */
    boolean isValid(Login login) {
        return login.user() == null || server.accepts(login.user(), Objects.requireNonNullElse(login.password(), ""));
    }

    /** Without a user, the connection logs in with the server's random credential. */
    SessionCache open(Login login) throws JMSException {
        server.awaitRunning();
        LocalProvider provider = new LocalProvider(server, application, writes);
        Map<String, String> options =
                new LinkedHashMap<>(Map.of("clientIDPrefix", bundleName + ":", "useDaemonThread", "true"));
        options.putAll(settings.options());
        JmsConnectionFactory factory = new SingleUseFactory(provider, options);
        if (login.user() == null) {
            factory.setExtension(
                    JmsConnectionExtensions.USERNAME_OVERRIDE.toString(), (connection, uri) -> server.user());
            factory.setExtension(
                    JmsConnectionExtensions.PASSWORD_OVERRIDE.toString(), (connection, uri) -> server.password());
        }
        // The connection's threads inherit this loader, and call the application's listeners with it.
        Thread thread = Thread.currentThread();
        ClassLoader context = thread.getContextClassLoader();
        thread.setContextClassLoader(application == null ? context : application);
        try {
            return new SessionCache(
                    (JmsConnection) factory.createConnection(login.user(), login.password()), provider, login);
        } finally {
            thread.setContextClassLoader(context);
        }
    }
}
