package io.github.raftns.namesrv.replication.disk;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Reads a file in which JRaft stored one protobuf message: the message's name and then its bytes, each after its length.
 * JRaft's own reader allocates whatever length a damaged file claims.
 */
final class JRaftFile {
    private JRaftFile() {}

    static <M> M read(Path file, String messageName, Parser<M> parser) throws Damage {
        ByteBuffer bytes = ByteBuffer.wrap(Damage.read(file));
        byte[] name = messageName.getBytes(StandardCharsets.US_ASCII);
        int headerBytes = 2 * Integer.BYTES + name.length;
        ByteBuffer header = ByteBuffer.allocate(headerBytes)
                .putInt(name.length)
                .put(name)
                .putInt(bytes.limit() - headerBytes)
                .flip();
        if (bytes.limit() < headerBytes || !bytes.slice(0, headerBytes).equals(header)) {
            throw new Damage(file, "does not hold a whole " + messageName);
        }
        try {
            return parser.parseFrom(bytes.array(), headerBytes, bytes.limit() - headerBytes);
        } catch (InvalidProtocolBufferException unreadable) {
            throw new Damage(file, "cannot be decoded: " + unreadable.getMessage());
        }
    }
}
