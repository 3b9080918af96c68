package io.github.raftns.namesrv.replication.peer;

import com.caucho.hessian.io.AbstractDeserializer;
import com.caucho.hessian.io.AbstractHessianInput;
import com.caucho.hessian.io.Deserializer;
import com.caucho.hessian.io.Hessian2Input;
import com.caucho.hessian.io.HessianProtocolException;
import com.caucho.hessian.io.Serializer;
import com.caucho.hessian.io.SerializerFactory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/**
 * Restricts Hessian to the {@link Envelopes} and the byte array that they carry. It refuses every other class by name,
 * before it is loaded: collections, arrays, throwables and remote objects too. It is the second line of defence behind
 * {@link EnvelopeGrammar}. Thread-safe.
 */
final class EnvelopeFactory extends SerializerFactory {
    @Override
    @SuppressWarnings("rawtypes") // Hessian's signatures are
    public Serializer getSerializer(Class type) throws HessianProtocolException {
        checkAllowed(type);
        return super.getSerializer(type);
    }

    @Override
    @SuppressWarnings("rawtypes") // Hessian's signatures are
    public Deserializer getDeserializer(Class type) throws HessianProtocolException {
        checkAllowed(type);
        return type == byte[].class ? new BytesDeserializer() : super.getDeserializer(type);
    }

    @Override
    public Deserializer getDeserializer(String type) throws HessianProtocolException {
        Class<?> envelope = Envelopes.named(type).orElse(null);
        if (envelope == null) {
            throw refused(type);
        }
        return super.getDeserializer(envelope);
    }

    @Override
    public Object readList(AbstractHessianInput in, int length, String type) throws HessianProtocolException {
        throw refused("list of " + type);
    }

    @Override
    public Object readMap(AbstractHessianInput in, String type) throws HessianProtocolException {
        throw refused("map of " + type);
    }

    private static void checkAllowed(Class<?> type) throws HessianProtocolException {
        if (type != byte[].class && !Envelopes.contains(type)) {
            throw refused(type.getName());
        }
    }

    private static HessianProtocolException refused(String type) {
        return new HessianProtocolException("refused class " + type + " in a message between nodes");
    }

    /**
     * Reads a byte array that has passed {@link EnvelopeGrammar}. Hessian's {@code readBytes} takes a lock for each
     * byte, which is half the cost of a forwarded topic table, and its stream fails on a short last chunk.
     */
    private static final class BytesDeserializer extends AbstractDeserializer {
        private static final int SHORT_CHUNK = 0x20;
        private static final int SHORT_CHUNK_LENGTH = 0x0f;

        @Override
        public Object readObject(AbstractHessianInput in) throws IOException {
            Hessian2Input input = (Hessian2Input) in;
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            int tag;
            do {
                tag = input.read();
                boolean hasLength = tag == 'b' || tag == 'B';
                if (!hasLength && (tag & ~SHORT_CHUNK_LENGTH) != SHORT_CHUNK) {
                    throw refused("other than bytes");
                }
                byte[] chunk =
                        new byte[hasLength ? (input.read() << Byte.SIZE) | input.read() : tag & SHORT_CHUNK_LENGTH];
                for (int at = 0; at < chunk.length; at++) {
                    chunk[at] = (byte) input.read();
                }
                bytes.writeBytes(chunk);
            } while (tag == 'b');
            return bytes.toByteArray();
        }
    }
}
