package io.ngrid.spi.admin;

import java.util.List;

/**
 * A task of an operator, with the role that it requires and its names in each channel.
 *
 * @param shell commands without their scope, such as {@code queue-purge}
 * @param jmx MBean operations, such as {@code Queue.purge}
 * @param http routes, such as {@code POST queue/purge}
 */
public record Operation(Role role, Channel shell, Channel jmx, Channel http) {
    /**
     * How one channel offers an operation.
     *
     * @param omission why the channel has no name for the operation, in Markdown; empty if it has one
     */
    public record Channel(List<String> names, String omission) {
        public Channel {
            if (names.isEmpty() == omission.isEmpty()) {
                throw new IllegalArgumentException("a channel needs either names or the reason for their absence");
            }
        }
    }
}
