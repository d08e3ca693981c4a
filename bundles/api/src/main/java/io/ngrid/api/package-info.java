/**
 * The public API of NGrid: durable, replicated queues, topics, maps and locks, with their codecs and exceptions.
 *
 * <p>Start with {@link io.ngrid.api.NGridNode}, which provides {@link io.ngrid.api.DistributedQueue}s and
 * {@link io.ngrid.api.DistributedMap}s. {@link io.ngrid.api.Codecs} has the built-in codecs, and
 * {@link io.ngrid.api.QueueConsumer} runs a listener on a queue.
 *
 * <p>This package is stable: its version is the number of the release in which it last changed.
 *
 * <h2>Types by task</h2>
 *
 * <ul>
 *   <li><b>Start and configure a node:</b> {@link io.ngrid.api.NGridNode}, {@link io.ngrid.api.ClusterReady},
 *       {@link io.ngrid.api.NGridConfig}, {@link io.ngrid.api.PeerAddress}, {@link io.ngrid.api.Durability},
 *       {@link io.ngrid.api.Membership}, {@link io.ngrid.api.Handback}, {@link io.ngrid.api.Replace},
 *       {@link io.ngrid.api.Tls}, {@link io.ngrid.api.TlsVerify}.
 *   <li><b>Run on a node or a client:</b> {@link io.ngrid.api.Grid}, {@link io.ngrid.api.NGridClient},
 *       {@link io.ngrid.api.SharedMap}, {@link io.ngrid.api.SharedTopic}.
 *   <li><b>Observe the cluster:</b> {@link io.ngrid.api.NGridListener}, {@link io.ngrid.api.NodeState},
 *       {@link io.ngrid.api.NodeInfo}, {@link io.ngrid.api.NodeId}.
 *   <li><b>Offer and publish:</b> {@link io.ngrid.api.DistributedQueue}, {@link io.ngrid.api.DistributedTopic},
 *       {@link io.ngrid.api.TemporaryQueue}, {@link io.ngrid.api.OfferOptions}, {@link io.ngrid.api.OfferResult},
 *       {@link io.ngrid.api.OperationId}, {@link io.ngrid.api.HeaderFilter}.
 *   <li><b>Consume:</b> {@link io.ngrid.api.QueueListener}, {@link io.ngrid.api.DeliveryListener}, {@link io.ngrid.api.BatchListener},
 *       {@link io.ngrid.api.QueueConsumer}, {@link io.ngrid.api.ConsumerSettings}, {@link io.ngrid.api.Delivery},
 *       {@link io.ngrid.api.DeliveryId}.
 *   <li><b>Configure and inspect queues:</b> {@link io.ngrid.api.QueueSettings}, {@link io.ngrid.api.TopicSettings},
 *       {@link io.ngrid.api.DeliverySettings}, {@link io.ngrid.api.FullPolicy}, {@link io.ngrid.api.QueueAdmin},
 *       {@link io.ngrid.api.QueueScan}, {@link io.ngrid.api.QueueElement}, {@link io.ngrid.api.ElementPage},
 *       {@link io.ngrid.api.ElementState}, {@link io.ngrid.api.DeadLetter}.
 *   <li><b>Share state:</b> {@link io.ngrid.api.DistributedMap}, {@link io.ngrid.api.MapSettings},
 *       {@link io.ngrid.api.Expiry}, {@link io.ngrid.api.Versioned}, {@link io.ngrid.api.MapListener},
 *       {@link io.ngrid.api.MapEventListener}, {@link io.ngrid.api.MapEvent}, {@link io.ngrid.api.MapSubscription},
 *       {@link io.ngrid.api.MapPosition}.
 *   <li><b>Change several things atomically:</b> {@link io.ngrid.api.AtomicPart}, {@link io.ngrid.api.AtomicResult}.
 *   <li><b>Coordinate:</b> {@link io.ngrid.api.DistributedLock}, {@link io.ngrid.api.HeldLock},
 *       {@link io.ngrid.api.HeldEntry}, {@link io.ngrid.api.LossPolicy}, {@link io.ngrid.api.ClusterSingleton},
 *       {@link io.ngrid.api.SingletonRegistration}, {@link io.ngrid.api.Schedule},
 *       {@link io.ngrid.api.ScheduleRegistration}.
 *   <li><b>Serialize:</b> {@link io.ngrid.api.Codecs}, {@link io.ngrid.api.Codec}, {@link io.ngrid.api.CodecFactory},
 *       {@link io.ngrid.api.ValueUpdate}, {@link io.ngrid.api.StoredAs}, {@link io.ngrid.api.RemovedFields},
 *       {@link io.ngrid.api.AmqpMessage}.
 *   <li><b>Handle failures:</b> {@link io.ngrid.api.NGridException} and its subclasses. After a
 *       {@link io.ngrid.api.NotExecutedException}, a call has not taken effect. After an
 *       {@link io.ngrid.api.OutcomeUnknownException}, it may have.
 * </ul>
 *
 * <h2>Infrastructure</h2>
 *
 * <p>Applications do not need these types. {@link io.ngrid.api.ClientGateway}, {@link io.ngrid.api.ClientConnection}
 * and {@link io.ngrid.api.ClientLink} connect a server, such as the AMQP server, to the management tools.
 * {@link io.ngrid.api.Names} validates names, and {@link io.ngrid.api.Printable} sanitizes text for logs.
 */
@Export
@Version("1.13.0")
@NullMarked
package io.ngrid.api;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
