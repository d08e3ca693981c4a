package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.Printable;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.apache.qpid.protonj2.engine.Connection;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.apache.qpid.protonj2.types.transport.Open;
import org.jspecify.annotations.Nullable;

/** The content of the open and close frames. */
final class Opening {
    static final int MAX_CONTAINER_ID = 1_024;

    private static final int MIN_FRAME_SIZE = 512;
    private static final Symbol SOLE_CONNECTION = Symbol.valueOf("sole-connection-for-container");
    private static final Symbol PRODUCT = Symbol.valueOf("product");

    private Opening() {}

    /** Sets what the server declares. */
    static void prepare(Connection connection, ServerContext server) {
        AmqpConfig config = server.config();
        connection
                .setContainerId(server.containerId())
                .setMaxFrameSize(config.get(AmqpSettings.FRAME_SIZE_MAX))
                .setChannelMax(config.get(AmqpSettings.SESSIONS_MAX) - 1)
                // The specification asks for half of the real timeout, which leaves time for delays.
                .setIdleTimeout(config.get(AmqpSettings.IDLE_TIMEOUT).toMillis() / 2)
                .setProperties(Map.of(PRODUCT, "NGrid"))
                .setOfferedCapabilities(
                        SOLE_CONNECTION,
                        Symbol.valueOf("ANONYMOUS-RELAY"),
                        Symbol.valueOf("DELAYED_DELIVERY"),
                        Symbol.valueOf("SHARED-SUBS"));
    }

    /** Checks what the client has declared. */
    static void check(Connection connection) {
        String containerId = connection.getRemoteContainerId();
        long idleTimeout = connection.getRemoteIdleTimeout();
        if (containerId == null || containerId.length() > MAX_CONTAINER_ID) {
            throw invalid("The container ID is missing, or longer than " + MAX_CONTAINER_ID + " characters");
        }
        if (connection.getRemoteMaxFrameSize() < MIN_FRAME_SIZE) {
            throw invalid("The client's maximum frame size must be at least " + MIN_FRAME_SIZE + " bytes");
        }
        if (idleTimeout != 0 && idleTimeout < IdleWatch.MIN_REMOTE_MILLIS) {
            throw invalid("The client's idle timeout must be 0, or at least " + IdleWatch.MIN_REMOTE_MILLIS + " ms");
        }
    }

    /** The client's library and its version, or an empty string. */
    static String product(Connection connection) {
        Map<Symbol, Object> properties = Objects.requireNonNullElse(connection.getRemoteProperties(), Map.of());
        Object name = properties.get(PRODUCT);
        Object version = properties.get(Symbol.valueOf("version"));
        return name == null ? "" : Printable.value(version == null ? name : name + " " + version);
    }

    static boolean wantsSoleConnection(Connection connection) {
        Symbol[] desired = connection.getRemoteDesiredCapabilities();
        return desired != null && Arrays.asList(desired).contains(SOLE_CONNECTION);
    }

    /** Tells the client that a close follows the open, so that it reports that error as the result of connecting. */
    static byte[] refusedOpenFrame(Connection connection) {
        Open open = new Open()
                .setContainerId(connection.getContainerId())
                .setProperties(Map.of(PRODUCT, "NGrid", Symbol.valueOf("amqp:connection-establishment-failed"), true));
        return Frames.encode(FrameReader.AMQP, open);
    }

    /** Shortens the description if the client accepts no frame of its size. */
    static byte[] closeFrame(Connection connection, @Nullable ErrorCondition error) {
        byte[] frame = Frames.encode(FrameReader.AMQP, new Close().setError(error));
        if (error == null || frame.length <= Math.max(MIN_FRAME_SIZE, connection.getRemoteMaxFrameSize())) {
            return frame;
        }
        String half = error.getDescription().substring(0, error.getDescription().length() / 2);
        return closeFrame(connection, new ErrorCondition(error.getCondition(), half, error.getInfo()));
    }

    /** Marks the refusal of a container ID, which a JMS client then reports as an invalid client ID. */
    static ErrorCondition claimError(Refusal reason) {
        ErrorCondition error = reason.error();
        return reason.condition().equals(AmqpError.INVALID_FIELD)
                ? new ErrorCondition(
                        error.getCondition(),
                        error.getDescription(),
                        Map.of(Symbol.valueOf("invalid-field"), Symbol.valueOf("container-id")))
                : error;
    }

    private static Refusal invalid(String message) {
        return new Refusal(AmqpError.INVALID_FIELD, message);
    }
}
