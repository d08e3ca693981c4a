package io.ngrid.itests.processes;

import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.auth.password.UserAuthPasswordFactory;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.client.channel.ClientChannelEvent;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.kex.DHGClient;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;

/** Runs Karaf shell commands over SSH, as {@code bin/client} does, but without starting a JVM for each. */
final class KarafShell {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final SshClient CLIENT = startClient();

    private KarafShell() {}

    private static SshClient startClient() {
        SshClient client = SshClient.setUpDefaultClient();
        client.setServerKeyVerifier((session, address, key) -> true);
        // Ignore the SSH configuration and the keys of the user who runs the tests.
        client.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
        client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        client.setUserAuthFactories(List.of(UserAuthPasswordFactory.INSTANCE));
        // The default curve takes several times as long without the optimizing compiler.
        client.setKeyExchangeFactories(List.of(DHGClient.newFactory(BuiltinDHFactories.ecdhp256)));
        client.start();
        return client;
    }

    /** Waits until the container accepts a login, runs the command once, and returns both outputs without colours. */
    static String run(int port, String command) throws IOException {
        return run(port, "karaf", command);
    }

    /** Runs a command as a user whose password equals their name. */
    static String run(int port, String user, String command) throws IOException {
        return run(port, user, () -> user, command);
    }

    /** The password is read for each attempt, because a container that is starting may not have generated it yet. */
    static String run(int port, String user, Callable<String> password, String command) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ClientSession session = await("a login on port " + port)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> logIn(port, user, password.call()), Objects::nonNull)) {
            ChannelExec exec = session.createExecChannel(command);
            exec.setOut(out);
            exec.setErr(out);
            exec.open().verify(TIMEOUT);
            if (exec.waitFor(EnumSet.of(ClientChannelEvent.CLOSED), TIMEOUT).contains(ClientChannelEvent.TIMEOUT)) {
                throw new AssertionError(command + " did not end within " + TIMEOUT + ": " + out);
            }
        }
        return out.toString(StandardCharsets.UTF_8).replaceAll("\\u001b\\[[0-9;]*m", "");
    }

    static ClientSession logIn(int port, String user, String password) throws IOException {
        ClientSession session =
                CLIENT.connect(user, "127.0.0.1", port).verify(TIMEOUT).getSession();
        try {
            session.addPasswordIdentity(password);
            session.auth().verify(TIMEOUT);
            return session;
        } catch (IOException e) {
            session.close();
            throw e;
        }
    }
}
