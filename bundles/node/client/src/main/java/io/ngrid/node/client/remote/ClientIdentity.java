package io.ngrid.node.client.remote;

import io.ngrid.api.NodeId;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.spi.Member;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.UUID;

/** Derives the member that owns the sessions of a client. The relay derives it too, from the login, so no client can choose another's [K1]. */
public final class ClientIdentity {
    private static final int MAX_USER = 32;
    private static final int NAME_BYTES = 6;

    private ClientIdentity() {}

    /** @param secret a random ID that only the client and its relays know */
    public static Member of(String user, UUID secret) {
        byte[] digest = sha256(ByteWriter.encode(out -> {
            out.uuid(secret);
            out.string(user);
        }));
        String plain = user.replaceAll("[^A-Za-z0-9_-]", "_");
        String name = "client-" + plain.substring(0, Math.min(plain.length(), MAX_USER)) + "-"
                + HexFormat.of().formatHex(digest, Long.BYTES, Long.BYTES + NAME_BYTES);
        return Member.ofClient(new NodeId(name), ByteBuffer.wrap(digest).getLong());
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
