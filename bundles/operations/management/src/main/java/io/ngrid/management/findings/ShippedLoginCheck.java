package io.ngrid.management.findings;

import io.ngrid.spi.callback.Threads;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.login.JaasLogin;
import io.ngrid.spi.login.ShippedLogin;
import io.ngrid.spi.settings.KarafParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.security.auth.Subject;
import javax.security.auth.login.LoginException;

/**
 * Finds out whether Karaf's users still include the {@link ShippedLogin}. A trial login appears in Karaf's audit log, and can count towards a
 * directory's lockout. So the file decides, and only a hashed or substituted password is tried, once for each version of the file.
 */
final class ShippedLoginCheck {
    private enum Answer {
        ACCEPTED,
        NOT_ACCEPTED,
        NO_REALM_YET
    }

    private String version = "";
    private volatile CompletableFuture<Answer> answer = CompletableFuture.completedFuture(Answer.NOT_ACCEPTED);

    /** Reads the file again if it has changed. Does not wait for the realm. Calls must not overlap. */
    void refresh(Path etc) {
        Path file = etc.resolve("users.properties");
        String current = file.toFile().lastModified() + " " + file.toFile().length();
        if (current.equals(version) && !is(Answer.NO_REALM_YET)) {
            return;
        }
        version = current;
        String stored = storedPassword(file);
        // Both a hash, such as {CRYPT}...{CRYPT}, and a variable have a brace.
        answer = stored.contains("{")
                ? CompletableFuture.supplyAsync(
                        ShippedLoginCheck::askRealm,
                        task -> Threads.daemon("ngrid-login-check", task).start())
                : CompletableFuture.completedFuture(
                        stored.equals(ShippedLogin.PASSWORD) ? Answer.ACCEPTED : Answer.NOT_ACCEPTED);
    }

    /** Does not block. */
    Optional<NodeCondition> condition() {
        return is(Answer.ACCEPTED)
                ? Optional.of(
                        NodeCondition.of(FindingType.DEFAULT_PASSWORD, "The user karaf still has the password karaf."))
                : Optional.empty();
    }

    private boolean is(Answer expected) {
        return answer.exceptionally(failure -> Answer.NOT_ACCEPTED).getNow(Answer.NOT_ACCEPTED) == expected;
    }

    private static String storedPassword(Path file) {
        try {
            Object user = KarafParser.unresolved(file).getOrDefault(ShippedLogin.USER, "");
            return user.toString().split(",", 2)[0].strip();
        } catch (IOException | IllegalArgumentException e) {
            return ""; // Karaf cannot read it either
        }
    }

    private static Answer askRealm() {
        try {
            return new JaasLogin("karaf")
                            .roles(new Subject(), ShippedLogin.USER, ShippedLogin.PASSWORD)
                            .isPresent()
                    ? Answer.ACCEPTED
                    : Answer.NOT_ACCEPTED;
        } catch (JaasLogin.MissingRealmException e) {
            return Answer.NO_REALM_YET;
        } catch (LoginException outage) {
            return Answer.NOT_ACCEPTED; // the other modules have seen the password, so it is not tried again
        }
    }
}
