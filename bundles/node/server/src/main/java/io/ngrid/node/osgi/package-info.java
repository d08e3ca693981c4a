/** Runs the node as a Declarative Services component with the PID io.ngrid.node. */
@Capability(
        namespace = "osgi.service",
        attribute = {
            "objectClass:List<String>=\"io.ngrid.api.NGridNode,io.ngrid.api.Grid\"",
            "effective:=active",
            "uses:=\"io.ngrid.api\""
        })
@Capability(
        namespace = "osgi.service",
        attribute = {
            "objectClass:List<String>=\"io.ngrid.spi.view.NodeView\"",
            "effective:=active",
            "uses:=\"io.ngrid.spi.view\""
        })
@Capability(
        namespace = "osgi.service",
        attribute = {
            "objectClass:List<String>=\"io.ngrid.spi.admin.NodeAdmin\"",
            "effective:=active",
            "uses:=\"io.ngrid.spi.admin\""
        })
@NullMarked
package io.ngrid.node.osgi;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Capability;
