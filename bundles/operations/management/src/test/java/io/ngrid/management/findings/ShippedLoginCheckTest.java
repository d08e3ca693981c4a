package io.ngrid.management.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.spi.finding.NodeCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.FailedLoginException;
import javax.security.auth.login.LoginException;
import javax.security.auth.spi.LoginModule;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShippedLoginCheckTest {
    private final AtomicInteger lookups = new AtomicInteger();
    private final AtomicInteger logins = new AtomicInteger();
    private volatile boolean registered = true;
    private volatile boolean accepts = true;

    @TempDir
    private Path etc;

    private FileChecks checks;

    @BeforeEach
    void installRealm() {
        checks = new FileChecks(etc);
        Configuration.setConfiguration(new Configuration() {
            @Override
            public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String name) {
                AppConfigurationEntry entry = new AppConfigurationEntry(
                        Counting.class.getName(),
                        LoginModuleControlFlag.REQUIRED,
                        Map.of("logins", logins, "accepts", accepts));
                lookups.incrementAndGet();
                return registered && name.equals("karaf") ? new AppConfigurationEntry[] {entry} : null;
            }
        });
    }

    @AfterEach
    void reset() {
        Configuration.setConfiguration(null);
    }

    private void write(String users) throws IOException {
        Files.writeString(etc.resolve("users.properties"), users);
    }

    private List<String> findings() {
        checks.refresh();
        return checks.conditions().stream().map(NodeCondition::code).toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "karaf = karaf,_g_:admingroup | true",
                "karaf=karaf | true",
                "'#karaf = karaf,_g_:admingroup' | false",
                "karaf = karaf2,_g_:admingroup | false",
                "shop = karaf,manager | false"
            })
    void aPlainPasswordNeedsNoLogin(String users, boolean reported) throws IOException {
        write(users);

        assertThat(findings()).isEqualTo(reported ? List.of("default-password") : List.of());
        assertThat(lookups).hasValue(0);
    }

    @Test
    void aHashedPasswordIsTriedOnceForEachVersionOfTheFile() throws IOException {
        registered = false;
        write("karaf = {CRYPT}first{CRYPT},admin");
        await().until(() -> findings().isEmpty() && lookups.get() > 2);

        registered = true;
        await().until(this::findings, List.of("default-password")::equals);
        assertThat(findings()).hasSize(1);
        assertThat(logins).hasValue(1);

        accepts = false;
        write("karaf = {CRYPT}another one{CRYPT},admin");
        await().until(() -> findings().isEmpty() && logins.get() > 1);
        assertThat(findings()).isEmpty();
        assertThat(logins).hasValue(2);
    }

    /** Counts its logins, and answers as its options say. */
    public static final class Counting implements LoginModule {
        private boolean accepts;

        @Override
        public void initialize(Subject subject, CallbackHandler handler, Map<String, ?> state, Map<String, ?> options) {
            accepts = Boolean.TRUE.equals(options.get("accepts"));
            if (options.get("logins") instanceof AtomicInteger logins) {
                logins.incrementAndGet();
            }
        }

        @Override
        public boolean login() throws LoginException {
            if (!accepts) {
                throw new FailedLoginException("login failed");
            }
            return true;
        }

        @Override
        public boolean commit() {
            return true;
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
