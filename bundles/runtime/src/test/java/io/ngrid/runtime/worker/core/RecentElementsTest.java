package io.ngrid.runtime.worker.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliveryId;
import org.junit.jupiter.api.Test;

class RecentElementsTest {
    @Test
    void uncountedReturnsAreRememberedForALimitedNumberOfElements() {
        RecentElements returns = new RecentElements(Retries.MAX_ELEMENTS);
        for (int sequence = 1; sequence <= Retries.MAX_ELEMENTS; sequence++) {
            assertThat(returns.add(new DeliveryId(1, sequence, 1))).isOne();
        }
        assertThat(returns.add(new DeliveryId(1, 1, 2))).isEqualTo(2);
        assertThat(returns.add(new DeliveryId(2, 1, 1)))
                .as("in a recreated queue")
                .isOne();
        assertThat(returns.add(new DeliveryId(1, 1, 3))).isEqualTo(3);
        assertThat(returns.add(new DeliveryId(1, 2, 3))).as("forgotten").isOne();
    }
}
