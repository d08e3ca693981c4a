package io.ngrid.management.findings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileChecksTest {
    @Test
    void reportsFileChecksOnlyInNGridFiles(@TempDir Path etc) throws IOException {
        Files.writeString(etc.resolve("io.ngrid.node.cfg"), "heartbeat = 1s\n# Port = 1\nport = 2\nHeartbeat = 2s\n");
        Files.writeString(etc.resolve("io.ngrid.queue-a.cfg"), "name = a\nname = b\n");
        Files.writeString(etc.resolve("other.cfg"), "a = 1\nA = 2\n");
        assertThat(checked(etc).refusals())
                .singleElement()
                .asString()
                .startsWith("io.ngrid.node.cfg: Heartbeat and heartbeat are the same key; remove one");
    }

    @ParameterizedTest
    @CsvSource({
        "io.ngrid.amqp.cfg,role.shop.send,UTF-8",
        "io.ngrid.policy-a.cfg,pattern,ISO-8859-1",
        "io.ngrid.node.cfg,backup.directory,UTF-8",
        "io.ngrid.queue-a.cfg,Filter,UTF-8"
    })
    void reportsANoBreakSpaceInAPatternUntilItIsRemoved(String name, String key, Charset charset, @TempDir Path etc)
            throws IOException {
        Files.writeString(etc.resolve(name), key + " =\u00A0orders.*\n", charset);
        FileChecks checks = checked(etc);
        assertThat(checks.conditions())
                .singleElement()
                .asString()
                .contains("file-ambiguous", name, key, "NO-BREAK SPACE");

        // In UTF-8, the second byte of this letter is that of a no-break space.
        Files.writeString(etc.resolve(name), "# a\u00A0comment\n" + key + " = citt\u00E0.*\n", charset);
        checks.refresh();
        assertThat(checks.conditions()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "queue-a,name=a|name=b,1",
        "map,name: a|ttl=1s|name b,1",
        "topic~a,name=a|name=b,1",
        "policy-a,pattern=a.*|pattern=b.*,1",
        "jms.factory-a,name=a|name=b,1",
        "queue-a,name=a|name = \"a\",0",
        "queue-a,#name=a|name=b,0",
        "queue-a,name=|name=b,0",
        "queue-default,name=default|name=b,0",
        "queue-a,name=default|name=b,1",
        "jms,name=a|name=a,0"
    })
    void reportsSeveralDeclarations(String file, String lines, int findings, @TempDir Path etc) throws IOException {
        Files.writeString(etc.resolve("io.ngrid." + file + ".cfg"), lines.replace("|", "\r\n"));
        assertThat(checked(etc).conditions()).hasSize(findings);
    }

    @ParameterizedTest
    @CsvSource({
        "node,backup.cron = @daily|port = 1|backup.cron =,backup.cron",
        "node,port = 1|backup.zone = CET|backup.zone: UTC|port = 2,backup.zone and port",
        "amqp,role.shop.send = a|role.shop.send = b,role.shop.send",
        "jms,name=a|name=b,name",
        "queue-default,name=default|capacity=1|name=a|capacity=2,capacity",
        "node,peers =|peers = a:1,",
        "node,port = 1|port = \"1\"|# port = 2,"
    })
    void reportsAKeyWithTwoValues(String file, String lines, String keys, @TempDir Path etc) throws IOException {
        Files.writeString(etc.resolve("io.ngrid." + file + ".cfg"), lines.replace('|', '\n'));

        assertThat(checked(etc).conditions())
                .hasSize(keys == null ? 0 : 1)
                .allSatisfy(finding -> assertThat(finding)
                        .asString()
                        .contains("file-ambiguous", "different values for " + keys + ","));
    }

    @Test
    void reportsAWindowsPathThatKarafCannotRead(@TempDir Path etc) throws IOException {
        Files.writeString(etc.resolve("io.ngrid.node.cfg"), "backup.directory = D:\\users\\backups\n");

        assertThat(checked(etc).refusals()).singleElement().asString().contains("io.ngrid.node.cfg", "backslash");
    }

    @ParameterizedTest
    @CsvSource({"D:/a\\, 1", "D:/a\\|# The end.||, 1", "D:/a\\\\|, 0", "D:/a\\|b|, 0", "D:/a|# b\\, 0"})
    void reportsALastLineThatKarafIgnores(String value, int findings, @TempDir Path etc) throws IOException {
        Files.writeString(etc.resolve("io.ngrid.node.cfg"), "backup.directory = " + value.replace("|", "\r\n"));

        assertThat(checked(etc).conditions())
                .hasSize(findings)
                .allSatisfy(finding -> assertThat(finding).asString().contains("ends with a single backslash"));
    }

    private static FileChecks checked(Path etc) {
        FileChecks checks = new FileChecks(etc);
        checks.refresh();
        return checks;
    }
}
