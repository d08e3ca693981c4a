package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.Permission;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessTest {
    @ParameterizedTest
    @CsvSource({
        "*,anything,true",
        "orders,orders,true",
        "orders,orders.eu,false",
        "orders,Orders,false",
        "orders.*,orders.eu,true",
        "orders.*,ordersXeu,false",
        "orders.*,orders,false",
        "*.eu,orders/a.eu,true",
        "a*a,a,false",
        "a*b*b,ab,false",
        "a*b*c,a-b-b-c,true",
        "a**c,ac,true"
    })
    void matchesPatterns(String pattern, String address, boolean expected) {
        assertThat(Access.matches(pattern, address)).isEqualTo(expected);
    }

    @Test
    void rolesAddUpAndARefusalNamesTheKey() {
        AmqpConfig config = AmqpCluster.config()
                .settings(Map.of(
                        "role.Shop.send", "orders.*, a/b", "role.audit.consume", "*", "role.admin.create", "none"))
                .build();
        Access access = new Access("ann", Set.of("SHOP", "audit"), config, null);
        assertThat(access.allows(Permission.SEND, "a/b")).isTrue();
        assertThat(access.allows(Permission.CONSUME, "x")).isTrue();
        assertThatThrownBy(() -> access.check(Permission.SEND, "x"))
                .hasMessageContainingAll("User ann", "permission send for x", "role.ROLE.send");
        assertThat(new Access("root", Set.of("admin", "manager"), config, null).allows(Permission.CREATE, "x"))
                .isFalse();
    }
}
