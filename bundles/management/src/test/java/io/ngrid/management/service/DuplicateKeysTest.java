package io.ngrid.management.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DuplicateKeysTest {
    @Test
    void reportsDuplicateKeysOnlyInNGridFiles(@TempDir Path etc) throws IOException {
        Files.writeString(etc.resolve("io.ngrid.node.cfg"), "heartbeat = 1s\n# Port = 1\nport = 2\nHeartbeat = 2s\n");
        Files.writeString(etc.resolve("io.ngrid.queue-a.cfg"), "name = a\nname = b\n");
        Files.writeString(etc.resolve("other.cfg"), "a = 1\nA = 2\n");
        assertThat(DuplicateKeys.in(etc))
                .singleElement()
                .asString()
                .startsWith("io.ngrid.node.cfg: Heartbeat and heartbeat are the same key; remove one");
    }
}
