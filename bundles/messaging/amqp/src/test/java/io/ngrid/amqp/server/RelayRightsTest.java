package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.spi.gateway.ClientRights;
import io.ngrid.spi.gateway.ClientRights.Use;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RelayRightsTest {
    private static ClientRights rights(String role, Map<String, String> lines) {
        Login login = new Login("ann", Set.of(role), null, null);
        return new RelayRights(
                new Access(login, AmqpCluster.config().settings(lines).build()),
                ScriptedRelay.node(new ArrayDeque<>()));
    }

    private static Stream<Use> uses(ClientRights rights) {
        return Stream.of(Use.values()).filter(use -> rights.allows(use, "orders"));
    }

    @Test
    void onlyAnAdminHasMapsAndLocksByDefault() {
        assertThat(uses(rights("admin", Map.of()))).containsExactly(Use.values());
        assertThat(uses(rights("manager", Map.of()))).containsExactly(Use.SEND, Use.CONSUME);
    }

    @ParameterizedTest
    @EnumSource
    void aLineGrantsOnlyItsOwnPermission(Use use) {
        assertThat(uses(rights("shop", Map.of("role.shop." + use, "*")))).containsExactly(use);
    }

    @ParameterizedTest
    @CsvSource({
        "SEND, news, topic:news, true",
        "SEND, news, topic:sales, false",
        "SEND, topic*, topic:news, false",
        "SEND, orders/*, orders_x2F_eu, true",
        "SEND, orders/*, topic:orders_x2F_eu, true",
        "MANAGE, orders_x2F_*, orders_x2F_eu, true",
        "CONSUME, orders_*, orders_x2F_eu, false",
        "SEND, orders, '', false",
        "SEND, orders, topic:, false",
        "READ, orders_*, orders_x2F_eu, true",
        "WRITE, orders/*, orders_x2F_eu, false",
        "LOCK, orders/eu, orders_x2F_eu, false",
        "LOCK, news, topic:news, false",
        "LOCK, queue:*, queue:orders, true"
    })
    void queuesMatchAsAddressesAndMapsAndLocksAsText(Use use, String pattern, String name, boolean expected) {
        assertThat(rights("shop", Map.of("role.shop." + use, pattern)).allows(use, name))
                .isEqualTo(expected);
    }
}
