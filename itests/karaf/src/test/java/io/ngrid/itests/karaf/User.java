package io.ngrid.itests.karaf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.UUID;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** A login of the container. */
record User(String name, String password) {
    static final User ADMIN = new User("karaf", "karaf");

    /** The prefix of users that tests create. */
    static final String CREATED = "test-";

    /** Adds a user to the running container. Karaf reads the file at each login. */
    static User create(String... roles) throws IOException {
        User user = new User(CREATED + UUID.randomUUID(), "secret");
        Files.writeString(
                Path.of(System.getProperty("karaf.etc"), "users.properties"),
                "\n" + user.name + " = " + user.password + "," + String.join(",", roles) + "\n",
                StandardOpenOption.APPEND);
        return user;
    }

    @SuppressWarnings("BanJNDI") // to this container only
    JMXConnector connect(String url) throws IOException {
        Map<String, Object> environment = Map.of(
                JMXConnector.CREDENTIALS,
                new String[] {name, password},
                JMXConnectorFactory.DEFAULT_CLASS_LOADER,
                ClassLoader.getPlatformClassLoader());
        return JMXConnectorFactory.connect(new JMXServiceURL(url), environment);
    }
}
