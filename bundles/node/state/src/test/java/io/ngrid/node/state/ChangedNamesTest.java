package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ChangedNamesTest {
    @Test
    void mergedNamesKeepTheirOrderAndAreIndependentOfTheirSource() {
        for (String initial : List.of("", "c", "cb", "cba")) {
            ChangedNames source = new ChangedNames();
            initial.chars().forEach(name -> source.addQueue(Character.toString(name)));
            ChangedNames merged = new ChangedNames();

            merged.addAll(source);
            merged.addAll(source);
            merged.addQueue("m");
            source.addQueue("s");

            assertThat(String.join("", merged.queues())).isEqualTo(initial + "m");
            assertThat(String.join("", source.queues())).isEqualTo(initial + "s");
            assertThat(merged.maps()).isEmpty();
        }
    }
}
