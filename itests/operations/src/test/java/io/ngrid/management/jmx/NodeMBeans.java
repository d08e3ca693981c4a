package io.ngrid.management.jmx;

import io.ngrid.management.ClusterMXBean;
import io.ngrid.management.NodeMXBean;
import io.ngrid.management.QueueMXBean;
import io.ngrid.spi.admin.Management;

/** Gives tests the attributes of a node's MBeans without a container. */
public final class NodeMBeans {
    private NodeMBeans() {}

    public static NodeMXBean of(Management management) {
        return new NodeBean(management, new NotificationListeners("test"));
    }

    public static ClusterMXBean cluster(Management management) {
        return new ClusterBean(management);
    }

    public static QueueMXBean queue(Management management, String name) {
        return new QueueBean(management, new Readings(management.monitoring()), name);
    }
}
