package io.ngrid.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class OptionsTest {
    @Test
    void keepAloneKeepsTheClusterRunning() {
        assertThat(Options.parse("--keep")).isEqualTo(new Options(5_000, List.of(), true, null));
        assertThat(Options.parse("--keep", "--messages", "100")).isEqualTo(new Options(100, List.of(), true, null));
    }

    @Test
    void directoryKeepsOnlyTheFiles() {
        assertThat(Options.parse("--directory", "nodes"))
                .isEqualTo(new Options(5_000, List.of(), false, Path.of("nodes").toAbsolutePath()));
    }

    @Test
    void wrongArgumentsAreNamed() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Options.parse("--directory"))
                .withMessage("--directory requires a value");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Options.parse("--kep"))
                .withMessage("unknown option --kep");
    }
}
