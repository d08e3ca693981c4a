package io.ngrid.spi.gateway;

/** Implemented by every {@link io.ngrid.api.NGridNode} that NGrid provides. */
public interface GatewayHost {
    /**
     * Returns the node's view for gateways. It does not block.
     *
     * @return the same object until the node restarts
     */
    GatewayNode gateway();
}
