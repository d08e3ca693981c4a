package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Timeouts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import org.apache.sshd.client.channel.ChannelShell;
import org.apache.sshd.client.session.ClientSession;

/** An interactive shell over SSH, of a user whose password equals their name. */
final class ShellTerminal implements AutoCloseable {
    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private final ClientSession session;
    private final OutputStream keyboard;
    private int lines;

    ShellTerminal(int port, String user) throws IOException {
        session = KarafShell.logIn(port, user, user);
        ChannelShell shell = session.createShellChannel();
        shell.setPtyType("xterm");
        shell.setPtyColumns(200);
        shell.setOut(screen);
        shell.setErr(screen);
        shell.open().verify(Timeouts.HANG);
        keyboard = shell.getInvertedIn();
        await(user + "@root");
    }

    /** Runs a line, and returns all that the terminal shows for it. */
    String run(String line) throws IOException {
        // Only the output has a single space. The line runs even if the first one fails.
        return type(line + "\recho END   " + ++lines + "\r", "END " + lines + "\\s");
    }

    /** Presses keys, and returns what the terminal shows from then on, once that contains a pattern. */
    String type(String keys, String pattern) throws IOException {
        screen.reset();
        keyboard.write(keys.getBytes(UTF_8));
        keyboard.flush();
        return await(pattern);
    }

    private String await(String pattern) {
        eventually()
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> assertThat(text()).containsPattern(pattern));
        return text();
    }

    private String text() {
        return screen.toString(UTF_8).replaceAll("\\e\\[[0-9;?]*[A-Za-z]|\\e[=>]", "");
    }

    @Override
    public void close() throws IOException {
        session.close();
    }
}
