package io.ngrid.node.osgi;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.settings.ConfigLines;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetupChangesTest {
    /** A bar stands for a line break. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "# peers = x|peers =|port = 1|; # peers = x|peers = new|port = 1|",
                "PEERS:a|  peers b|; peers = new|peers = new|",
                "peers = a, \\|  b, \\|  c|port = 1; peers = new|port = 1",
                "peers.other = a; peers.other = a|peers = new|",
                "promote = a, \\|  peers|; promote = a, \\|  peers|peers = new|"
            })
    void replacesEveryValueOfAKeyAndNothingElse(String before, String after) {
        assertThat(ConfigLines.withValue(before.replace('|', '\n'), "peers", "new"))
                .isEqualTo(after.replace('|', '\n'));
    }
}
