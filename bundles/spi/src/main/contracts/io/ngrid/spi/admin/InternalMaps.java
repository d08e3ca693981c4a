package io.ngrid.spi.admin;

import io.ngrid.runtime.Outboxes;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.view.Schedules;
import java.util.Map;
import java.util.Optional;

/**
 * The maps in which NGrid keeps its own state. Operators can read them, but not change them.
 *
 * @since 1.10
 */
public final class InternalMaps {
    /**
     * Why a map must not be changed.
     *
     * @param content what the map records
     * @param risk what a change could do
     * @param alternative what an operator can do instead
     */
    public record Protection(String content, String risk, String alternative) {
        /** Returns the predicate of a sentence about the map, for an action such as {@code changing}. */
        public String against(String action) {
            return "records " + content + ", and " + action + " it could " + risk;
        }
    }

    /** The console's {@code names.js} has the same names. */
    private static final Map<String, Protection> PROTECTIONS = Map.of(
            Schedules.MAP,
            new Protection(
                    "the state of all schedules",
                    "repeat their occurrences",
                    "use ngrid:schedule-pause, ngrid:schedule-run or ngrid:schedule-delete instead"),
            Outboxes.MAP,
            new Protection(
                    "the rows that each outbox has sent last",
                    "repeat their elements",
                    "to discard a row, delete it from the table ngrid_outbox"),
            GatewayNode.CLAIMS,
            new Protection(
                    "the client IDs and subscriptions in use",
                    "give one to two clients",
                    "use ngrid:connection-close instead"));

    private InternalMaps() {}

    /** Returns whether a map belongs to NGrid. */
    public static boolean contains(String map) {
        return PROTECTIONS.containsKey(map);
    }

    /** Returns the protection of a map that belongs to NGrid, and empty for any other. */
    public static Optional<Protection> protection(String map) {
        return Optional.ofNullable(PROTECTIONS.get(map));
    }
}
