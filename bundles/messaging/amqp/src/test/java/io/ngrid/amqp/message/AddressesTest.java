package io.ngrid.amqp.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.Names;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressesTest {
    @ParameterizedTest
    @CsvSource({
        "orders.eu-1, orders.eu-1",
        "tax_x41_, tax_x41_",
        "orders/eu, orders_x2F_eu",
        "a:b, a_x3A_b",
        "a..b, a._x2E_b",
        "., _x2E_",
        "$€, _x24__x20AC_",
        "/_x2F_, _x2F__x5F_x2F_"
    })
    void convertsInBothDirections(String address, String name) {
        assertThat(Addresses.toName(address)).isEqualTo(name);
        assertThat(Addresses.toAddress(name)).isEqualTo(address);
    }

    @Test
    void refusesAnEmptyAddress() {
        assertThatThrownBy(() -> Addresses.toName("")).isInstanceOf(Refusal.class);
    }

    @Test
    void differentAddressesGetDifferentValidNames() {
        List<String> parts = List.of("/", "_", "x", "2F", ".", "\n", "😀", "a".repeat(40));
        Random random = new Random(1);
        Map<String, String> addresses = new HashMap<>();
        for (int i = 0; i < 3_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(12), 0, parts.size()).forEach(part -> text.append(parts.get(part)));
            String address = text.insert(random.nextInt(text.length() + 1), ':').toString();
            String name = Addresses.toName(address);
            Names.check("queue", name + ".dlq");
            assertThat(addresses.computeIfAbsent(name, key -> address)).isEqualTo(address);
            assertThat(Addresses.toName(Addresses.toAddress(name))).isEqualTo(name);
        }
    }
}
