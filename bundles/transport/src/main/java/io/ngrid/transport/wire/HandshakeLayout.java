package io.ngrid.transport.wire;

import io.ngrid.api.Names;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.transport.LocalIdentity;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/** The magic number and versions come first in every protocol version, and the existing fields never move. The shorter forms are read so that their senders learn why they are refused [U2]. */
final class HandshakeLayout implements Layout<Handshake> {
    private static final int VERSION = 4;
    private static final int WITH_BULK = 2;
    private static final int WITH_LEVELS = 3;
    private static final int WITH_NODE_VERSION = 4;
    private static final int MAX_NODE_VERSION = 64;
    private static final Pattern NOT_IN_A_VERSION = Pattern.compile("[^A-Za-z0-9._+-]");

    @Override
    public void write(Handshake value, BodyWriter out) {
        out.u32(Handshake.MAGIC)
                .u16(value.minVersion())
                .u16(value.maxVersion())
                .u8(VERSION)
                .string(value.cluster())
                .address(value.node())
                .uuid(value.instance())
                .uuid(value.identity().storage().value())
                .clusterOrNone(value.identity().cluster())
                .bool(value.identity().provisional())
                .nodes(value.voterIds())
                .addresses(value.peers())
                .bool(value.bulk())
                .u16(value.identity().level())
                .u16(value.identity().knownLevel())
                .string(value.identity().version());
    }

    @Override
    public Handshake read(BodyReader in) {
        int magic = in.u32();
        if (magic != Handshake.MAGIC) {
            throw new FrameException("the magic number is " + Integer.toHexString(magic) + ", expected "
                    + Integer.toHexString(Handshake.MAGIC));
        }
        int minVersion = in.u16();
        int maxVersion = in.u16();
        int version = in.version();
        String cluster = in.string(Names.MAX_NAME);
        NodeInfo node = in.address();
        UUID instance = in.uuid();
        StorageId storage = new StorageId(in.uuid());
        ClusterId clusterId = in.clusterOrNone();
        boolean provisional = in.bool();
        List<NodeId> voterIds = in.nodes();
        List<NodeInfo> peers = in.addresses();
        boolean bulk = version >= WITH_BULK && in.bool();
        int level = version >= WITH_LEVELS ? in.u16() : 0;
        int knownLevel = version >= WITH_LEVELS ? in.u16() : 0;
        String nodeVersion = version >= WITH_NODE_VERSION ? printable(in.bytes()) : "";
        return new Handshake(
                minVersion,
                maxVersion,
                cluster,
                node,
                instance,
                new LocalIdentity(
                        storage, clusterId, List.of(), provisional, level, knownLevel, List.of(), nodeVersion),
                voterIds,
                peers,
                bulk);
    }

    /** The version is for display only, so a malformed one is sanitized and does not end the connection. */
    private static String printable(byte[] version) {
        String text = new String(version, 0, Math.min(version.length, MAX_NODE_VERSION), StandardCharsets.US_ASCII);
        return NOT_IN_A_VERSION.matcher(text).replaceAll("?");
    }
}
