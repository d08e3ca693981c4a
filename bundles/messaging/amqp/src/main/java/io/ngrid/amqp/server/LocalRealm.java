package io.ngrid.amqp.server;

import io.ngrid.amqp.LocalLogin;
import io.ngrid.api.ConfigurationException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The credentials that the server has issued inside its process. Thread-safe. */
final class LocalRealm {
    private static final int PASSWORD_BYTES = 24;

    private final Consumer<LocalLogin> revoked;
    private final Set<Issued> issued = ConcurrentHashMap.newKeySet();

    LocalRealm(Consumer<LocalLogin> revoked) {

        this.revoked = revoked;
    }

    LocalLogin issue(String uri, String user, Set<String> roles) {
        if (user.isEmpty() || user.indexOf('\0') >= 0) {
            throw new ConfigurationException("The user of a local login needs a name without NUL characters");
        }
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        Issued login = new Issued(uri, user, HexFormat.of().formatHex(random), Set.copyOf(roles));
        issued.add(login);
        return login;
    }

    boolean isValid(LocalLogin login) {
        return login instanceof Issued own && issued.contains(own);
    }

    Optional<Login> login(String user, String password) {
        byte[] given = password.getBytes(StandardCharsets.UTF_8);
        return issued.stream()
                .filter(login -> MessageDigest.isEqual(given, login.password.getBytes(StandardCharsets.UTF_8))
                        && login.user.equals(user))
                .findAny()
                .map(login -> new Login(user, login.roles, null, login));
    }

    private final class Issued implements LocalLogin {
        private final String uri;
        private final String user;
        private final String password;
        private final Set<String> roles;

        Issued(String uri, String user, String password, Set<String> roles) {
            this.uri = uri;
            this.user = user;
            this.password = password;
            this.roles = roles;
        }

        @Override
        public String uri() {
            return uri;
        }

        @Override
        public String user() {
            return user;
        }

        @Override
        public String password() {
            return password;
        }

        @Override
        public void close() {
            if (issued.remove(this)) {
                revoked.accept(this);
            }
        }
    }
}
