package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.Permission;
import io.ngrid.amqp.message.Addresses;
import io.ngrid.spi.gateway.Wildcards;
import java.util.List;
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
        assertThat(Wildcards.matches(pattern, address)).isEqualTo(expected);
    }

    @Test
    void rolesAddUpAndARefusalNamesTheKey() {
        AmqpConfig config = AmqpCluster.config()
                .settings(Map.of(
                        "role.Shop.send", "orders.*, a/b", "role.audit.consume", "*", "role.admin.create", "none"))
                .build();
        Access access = access(config, "SHOP", "audit");
        assertThat(access.allows(Permission.SEND, "a/b")).isTrue();
        assertThat(access.allows(Permission.CONSUME, "x")).isTrue();
        assertThatThrownBy(() -> access.check(Permission.SEND, "x"))
                .hasMessageContainingAll("User ann", "permission send for x", "role.ROLE.send");
        assertThat(access(config, "admin", "manager").allows(Permission.CREATE, "x"))
                .isFalse();
    }

    private Access access(AmqpConfig.Builder config, String... roles) {
        return access(config.build(), roles);
    }

    private Access access(AmqpConfig config, String... roles) {
        return new Access(new Login("ann", Set.of(roles), null, null), config);
    }

    @ParameterizedTest
    @CsvSource({
        "orders/eu, orders/eu, true",
        "orders_x2F_eu, orders/eu, true",
        "orders_x2F_*, orders/eu, true",
        "orders/*, orders/eu, true",
        "orders_*, orders/eu, false",
        "orders_x2F_us, orders/eu, false"
    })
    void aPatternMayUseTheAddressOrTheListedName(String pattern, String address, boolean expected) {
        assertThat(access(AmqpCluster.config().role("shop", Permission.SEND, pattern), "shop")
                        .allows(Permission.SEND, address))
                .isEqualTo(expected);
    }

    @Test
    void bothFormsOfAShortenedNameMatchEachOther() {
        String address = "orders/".repeat(100);
        String name = Addresses.toName(address);
        assertThat(access(AmqpCluster.config().role("shop", Permission.SEND, name), "shop")
                        .allows(Permission.SEND, address))
                .isTrue();
        assertThat(access(AmqpCluster.config().role("shop", Permission.SEND, address), "shop")
                        .allows(Permission.SEND, name))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "role.shop.send, x, admin, true",
        "role.shop.send, x, ADMIN, false",
        "role.shop.send, x, Manager, false",
        "role.admin.send, *, ADMIN, false",
        "role.ADMIN.send, *, ADMIN, true",
        "ROLE.ADMIN.SEND, none, admin, false",
        "role.manager.send, '', manager, false",
        "role.Shop.send, *, SHOP, true"
    })
    void accessIsStrictWhateverTheSettingSays(String key, String value, String role, boolean expected) {
        AmqpConfig.Builder config = AmqpCluster.config().settings(Map.of(key, value));

        assertThat(List.of(
                        config.build(),
                        config.settings(Map.of("strict.access", "true")).build(),
                        config.settings(Map.of("strict.access", "false")).build()))
                .allSatisfy(each -> assertThat(access(each, role).allows(Permission.SEND, "orders"))
                        .isEqualTo(expected));
    }
}
