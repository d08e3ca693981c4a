package io.ngrid.console.auth;

import io.ngrid.spi.Digests;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret in a session cookie. JAAS can confirm a user's roles only with the password, so a session keeps it, encrypted
 * with this token. The node keeps only the token's digest.
 */
record SessionToken(String text) {
    private static final SecureRandom RANDOM = new SecureRandom();

    static SessionToken random() {
        byte[] bytes = new byte[32];
        RANDOM.nextBytes(bytes);
        return new SessionToken(HexFormat.of().formatHex(bytes));
    }

    /** The key of the session. */
    String digest() {
        return Digests.hex(text);
    }

    /** Must be called only once for a token, because the nonce is fixed. */
    byte[] encrypt(String password) {
        return apply(Cipher.ENCRYPT_MODE, password.getBytes(StandardCharsets.UTF_8));
    }

    String decrypt(byte[] encrypted) {
        return new String(apply(Cipher.DECRYPT_MODE, encrypted), StandardCharsets.UTF_8);
    }

    private byte[] apply(int mode, byte[] input) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode,
                    new SecretKeySpec(HexFormat.of().parseHex(text), "AES"),
                    new GCMParameterSpec(128, new byte[12]));
            return cipher.doFinal(input);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot protect a session with AES-GCM", e);
        }
    }

    @Override
    public String toString() {
        return "SessionToken";
    }
}
