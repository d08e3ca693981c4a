package io.ngrid.itests.karaf;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.client.channel.ClientChannelEvent;
import org.apache.sshd.client.keyverifier.AcceptAllServerKeyVerifier;
import org.apache.sshd.client.session.ClientSession;

/**
 * The container's shell as {@code bin/client} has it: over ssh, a session for each command.
 *
 * @param port the container's ssh port
 * @param user who logs in
 */
record Ssh(int port, User user) {
    private static final Duration PATIENCE = Containers.PATIENCE;

    /**
     * One for all commands. A client that closes at once throws on a thread of its own if the server's last words come then, and
     * a test that waits for something takes that for a failure of its own.
     */
    private static final SshClient CLIENT = startClient();

    /**
     * What a command printed, without colours, on both of its outputs.
     *
     * @param lines its lines
     * @param exit its exit status
     */
    private record Answer(List<String> lines, int exit) {}

    Ssh(String port) {
        this(Integer.parseInt(port), User.ADMIN);
    }

    private static SshClient startClient() {
        SshClient client = SshClient.setUpDefaultClient();
        client.setServerKeyVerifier(AcceptAllServerKeyVerifier.INSTANCE);
        client.start();
        return client;
    }

    private Answer run(String command) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ClientSession session =
                CLIENT.connect(user.name(), "127.0.0.1", port).verify(PATIENCE).getSession()) {
            session.addPasswordIdentity(user.password());
            session.auth().verify(PATIENCE);
            ChannelExec exec = session.createExecChannel(command);
            exec.setOut(out);
            exec.setErr(out);
            exec.open().verify(PATIENCE);
            if (exec.waitFor(EnumSet.of(ClientChannelEvent.CLOSED), PATIENCE).contains(ClientChannelEvent.TIMEOUT)) {
                throw new AssertionError(command + " has not ended within " + PATIENCE + ": " + out);
            }
            String text = out.toString(StandardCharsets.UTF_8).replaceAll("\\u001b\\[[0-9;]*m", "");
            return new Answer(text.lines().toList(), exec.getExitStatus());
        }
    }

    /** Runs a command that is to succeed; returns its lines. */
    List<String> succeed(String command) throws IOException {
        Answer answer = run(command);
        if (answer.exit() != 0) {
            throw new AssertionError(command + ": " + answer);
        }
        return answer.lines();
    }

    /** Runs a command that may fail; returns what it printed. */
    String output(String command) throws IOException {
        return String.join("\n", run(command).lines());
    }

    /** Runs a command that is to fail; returns the one line that it says. */
    String fail(String command) throws IOException {
        Answer answer = run(command);
        boolean oneLine = answer.lines().size() == 1 && answer.lines().get(0).startsWith("Error executing command");
        if (answer.exit() != 1 || !oneLine) {
            throw new AssertionError(command + ": " + answer);
        }
        return answer.lines().get(0);
    }
}
