package io.ngrid.spi.login;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShippedLoginTest {
    private static final String REMOTE = "192.0.2.1";

    @ParameterizedTest
    @ValueSource(
            strings = {"127.0.0.1", "127.0.1.1", "::1", "[0:0:0:0:0:0:0:1]", "0:0:0:0:0:0:0:1%0", "[::FFFF:127.0.0.1]"})
    void isAcceptedFromLoopback(String address) {
        assertThat(ShippedLogin.isRefused("karaf", "karaf", address)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {REMOTE, "2001:db8::1", "::11", "::ffff:192.0.2.1", "127.0.0.1.example", "localhost", ""})
    void isRefusedFromElsewhere(String address) {
        assertThat(ShippedLogin.isRefused("karaf", "karaf", address)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"KARAF", " Karaf\t", "ka\u00ADraf", "\uFF4Baraf", "käraf"})
    void coversTheSpellingsThatARealmMayIgnore(String user) {
        assertThat(ShippedLogin.isRefused(user, "karaf", REMOTE)).isTrue();
    }

    @Test
    void otherLoginsAreLeftToTheRealm() {
        assertThat(ShippedLogin.isRefused("karaf", "changed", REMOTE)).isFalse();
        assertThat(ShippedLogin.isRefused("karaf2", "karaf", REMOTE)).isFalse();
    }
}
