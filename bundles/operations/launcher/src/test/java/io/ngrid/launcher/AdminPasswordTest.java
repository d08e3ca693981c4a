package io.ngrid.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(OS.WINDOWS)
class AdminPasswordTest {
    private static final String SHIPPED = "#karaf = GENERATED,_g_:admingroup\n";
    private static final String GENERATED = "karaf = generated-[0-9a-f]{32},_g_:admingroup\n";

    @TempDir
    Path etc;

    private Path users(String text) throws IOException {
        return Files.writeString(etc.resolve("users.properties"), text);
    }

    @ParameterizedTest
    @ValueSource(strings = {SHIPPED, "karaf = GENERATED,_g_:admingroup\n"})
    void onlyThePlaceholderChangesAndOnlyOnce(String placeholder) throws IOException {
        Path users = users("# café\r\n" + placeholder + "karafka = secret,viewer");

        AdminPassword.generate(users);

        String first = Files.readString(users);
        assertThat(first).matches("# café\r\n" + GENERATED + "karafka = secret,viewer");
        assertThat(Files.getPosixFilePermissions(users)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        AdminPassword.generate(users);
        assertThat(users).content().isEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(strings = {"karaf = karaf,_g_:admingroup\n", SHIPPED + "karaf=mine,admin\n", "alice = secret,admin\n"})
    void theOperatorsChoiceStays(String text) throws IOException {
        Path users = users(text);

        AdminPassword.generate(users);

        assertThat(users).hasContent(text);
    }

    @Test
    void aPasswordThatWasEnteredBeforeTheFirstStartIsHiddenFromOtherUsers() throws IOException {
        Path users = users("karaf = mine,_g_:admingroup\n");
        Files.setPosixFilePermissions(users, PosixFilePermissions.fromString("rw-r--r--"));

        AdminPassword.generate(users);

        assertThat(Files.getPosixFilePermissions(users)).isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
    }

    @Test
    void theFilesOfAKilledStartAreRemoved() throws IOException {
        Files.createFile(etc.resolve(".users.properties.lock"));
        Files.writeString(etc.resolve(".users.properties.new"), "karaf = gen");
        Path users = users(SHIPPED);

        AdminPassword.generate(users);

        assertThat(users).content().matches(GENERATED);
        assertThat(etc.toFile().list()).containsExactly("users.properties");
    }

    /** A directory in place of the lock stands for a read-only one, which would not bind root. */
    @Test
    void aFailureLeavesNoLoginAndNamesTheRemedy() throws IOException {
        Files.createDirectory(etc.resolve(".users.properties.lock"));
        Path users = users(SHIPPED);

        assertThatThrownBy(() -> AdminPassword.generate(users))
                .hasMessageContainingAll(users.toString(), "enter a password");
        assertThat(users).hasContent(SHIPPED);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aConcurrentStartKeepsThePasswordOfTheFirst() throws Exception {
        Path users = users(SHIPPED);
        ProcessBuilder command = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                "target/classes",
                AdminPassword.class.getName(),
                users.toString());
        Process second;
        try (FileChannel first = FileChannel.open(
                etc.resolve(".users.properties.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            first.lock();
            second = command.start();
            await("the second start waits for the lock")
                    .atMost(Duration.ofMinutes(2))
                    .failFast(() -> !second.isAlive())
                    .until(() -> Files.readAllLines(Path.of("/proc/locks")).stream()
                            .anyMatch(line -> line.contains("->") && line.contains(" " + second.pid() + " ")));
            users("karaf = first,_g_:admingroup\n");
        }

        assertThat(second.waitFor()).isZero();
        assertThat(users).hasContent("karaf = first,_g_:admingroup\n");
    }
}
