/**
 * Defines the requests and responses of the RocketMQ remoting protocol, and raftns's native additions, as immutable
 * values. {@code rpc.codec} converts them from and to bytes.
 *
 * <p>A received frame becomes a {@code RequestHeader} and a {@code Request}, and the reply is a {@code Response}.
 * {@code RequestCode} and {@code ResponseCode} list the codes, and CONTRIBUTING.md says how to add one. A native client
 * extends its requests with the ext-fields named in {@code ExtensionFields}.
 * {@code OutgoingRequest}, {@code IncomingResponse} and {@code IncomingRequest} are the untyped forms for sending and
 * forwarding.
 *
 * <p>Any thread may use the values, but the body of a {@code RegisterBrokerRequest} is a view of the receive buffer
 * that is valid only while the handler runs.
 */
package io.github.raftns.rpc.message;
