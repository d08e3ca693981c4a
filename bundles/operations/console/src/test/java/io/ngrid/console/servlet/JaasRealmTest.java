package io.ngrid.console.servlet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.console.auth.Realm;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginException;
import javax.security.auth.spi.LoginModule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The messages are those of the login modules of Karaf 4.4. */
class JaasRealmTest {
    @AfterEach
    void reset() {
        Configuration.setConfiguration(null);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Can't connect to the LDAP server: 127.0.0.1:389",
                "Authentication failed: 127.0.0.1:389",
                "Authentication failed: simple bind failed: 127.0.0.1:636",
                "Authentication failed: [LDAP: error code 80 - Other]",
                "Authentication failed: [LDAP: error code 52 - Unavailable]",
                "Can't get user alice roles: connection closed",
                "Error has occurred while retrieving credentials from database:Connection refused",
                "Users file not found at etc/users.properties"
            })
    void reportsAnOutage(String message) {
        assertThatThrownBy(() -> logIn(message)).isInstanceOf(Realm.OutageException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "login failed",
                "Authentication failed: [LDAP: error code 49 - Invalid Credentials]",
                "Authentication failed: the message of another module",
                "Authentication failed: [LDAP: error code 32 - No Such Object]",
                "Authentication failed: [LDAP: error code 53 - Account locked]",
                "Error has occurred while retrieving credentials from database:login failed",
                "Error has occurred while retrieving credentials from database:Password for alice does not match",
                "User Can't connect to the LDAP server does not exist"
            })
    void rejectsThePassword(String message) {
        assertThat(logIn(message)).isEmpty();
    }

    private static Optional<Set<String>> logIn(String message) {
        Configuration.setConfiguration(new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return new AppConfigurationEntry[] {
                    new AppConfigurationEntry(
                            Failing.class.getName(), LoginModuleControlFlag.REQUIRED, Map.of("message", message))
                };
            }
        });
        return new JaasRealm().logIn("alice", "secret", "127.0.0.1");
    }

    /** Fails with the message in its options. */
    public static final class Failing implements LoginModule {
        private String message = "";

        @Override
        public void initialize(Subject subject, CallbackHandler handler, Map<String, ?> state, Map<String, ?> options) {
            message = String.valueOf(options.get("message"));
        }

        @Override
        public boolean login() throws LoginException {
            throw new LoginException(message);
        }

        @Override
        public boolean commit() {
            return false;
        }

        @Override
        public boolean abort() {
            return true;
        }

        @Override
        public boolean logout() {
            return true;
        }
    }
}
