package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.demo.KarafInstance;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.util.List;
import javax.management.ObjectName;
import org.apache.sshd.client.channel.ChannelSubsystem;
import org.apache.sshd.client.channel.ClientChannelEvent;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.core.CoreModuleProperties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The logins of the distribution, and the limits that only its access rules set. */
@Tag("hosts")
class DistributionLoginsIT extends LoginCases {
    @Override
    KarafInstance layOut() throws IOException {
        return karafs.unpacked();
    }

    @Override
    void installNGrid() {}

    @Test
    void aViewerReadsOnlyKnownMBeans() throws Exception {
        jmx("viewer", server -> server.getAttribute(new ObjectName("java.lang:type=Memory"), "HeapMemoryUsage"));

        Call other = server -> server.getAttribute(new ObjectName("java.util.logging:type=Logging"), "LoggerNames");
        assertThatThrownBy(() -> jmx("viewer", other)).isInstanceOf(SecurityException.class);
        jmx("karaf", other);
    }

    @Test
    void builtInCommandsOpenNoFileForAManager() throws IOException {
        String file = "etc/users.properties";
        for (String line : List.of(
                "cat FILE",
                "head FILE",
                "tail FILE",
                "sort FILE",
                "shell:less FILE",
                "shell:nano FILE",
                "shell:ls etc",
                "shell:source FILE",
                "history -R FILE",
                "echo text | tac FILE",
                "grep admingroup FILE",
                "grep [admingroup FILE]",
                "words = [admingroup FILE]; grep $words",
                "grep -- admingroup FILE",
                "wc FILE")) {
            assertThat(exec("manager", line.replace("FILE", file))).as(line).containsPattern(REFUSED);
        }
    }

    @Test
    void filesCannotBeTransferred() throws IOException {
        try (ClientSession session = KarafShell.logIn(karaf.sshPort(), "viewer", "viewer")) {
            ChannelSubsystem sftp = session.createSubsystemChannel("sftp");
            CoreModuleProperties.REQUEST_SUBSYSTEM_REPLY.set(sftp, true);
            sftp.open().await(Timeouts.HANG);
            assertThat(sftp.waitFor(List.of(ClientChannelEvent.CLOSED), Timeouts.HANG))
                    .contains(ClientChannelEvent.CLOSED);
        }
        assertThat(exec("viewer", "scp -f etc/users.properties")).containsPattern(REFUSED);
    }
}
