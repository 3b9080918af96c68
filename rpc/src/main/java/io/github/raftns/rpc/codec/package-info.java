/**
 * Converts between bytes and the messages of {@code rpc.message}, within fixed size limits. {@code FrameParser} reads a
 * frame and its JSON or binary header, and {@code RequestDecoder} turns it into a request. The topic table of a
 * registration is decoded later, and only if needed: {@code RegistrationFingerprint} recognises a repeat, and
 * {@code RegistrationBodyDecoder} parses the rest. The {@code *Body} classes encode and decode the other bodies, and
 * {@code ResponseEncoder} writes the reply.
 *
 * <p>JSON is read into records by the mapper of {@code JsonRecords}, except where its first use must not be waited for.
 * Those readers say why, and share {@code JsonValues}, {@code GroupJson}, {@code MappingJson} and {@code TextListJson}.
 * {@code BodyText} writes the replies of a NameServer, whose dialect no library writes.
 *
 * <p>The package keeps no state between calls that a caller can see. Each class says which threads may use it.
 */
package io.github.raftns.rpc.codec;
